import type { TranslationTable } from '../translate.ts'

/** Translations keyed by the server's English sentence. `{0}` is a placeholder for a number or a name. */
export const sentences: TranslationTable = {
  // To students
  'The replay is nearly full, and you have made very many moves. Wait a while: the round goes on.':
    'La repetición está casi llena y has hecho muchísimas jugadas. Espera un poco: la ronda sigue.',
  'Your node has crashed. It comes back by itself.': 'Tu nodo ha caído. Vuelve solo.',
  'Only a student has a node to act on.': 'Solo un estudiante tiene un nodo con el que actuar.',
  'Only students answer.': 'Solo contestan los estudiantes.',
  'At {0} a round of this mission cannot last longer.': 'En {0} una ronda de esta misión no puede durar más.',
  'The replay of this round has no room for one more minute.': 'En la repetición de esta ronda no cabe un minuto más.',
  'This class follows no session plan.': 'Esta clase no sigue ningún plan de sesión.',
  'Nobody leads in this mission. Choose other faults for the session plan.':
    'En esta misión no hay líder. Elige otros fallos para el plan de sesión.',
  'The session plan has no such step.': 'El plan de sesión no tiene ese paso.',
  'This server has no such card, sheet or mission.': 'Este servidor no tiene esa tarjeta, ficha o misión.',
  'No round is being played.': 'No se juega ninguna ronda.',
  'The instructor has paused the round.': 'Quien dirige ha parado la ronda.',
  'This question is closed.': 'Esta pregunta está cerrada.',
  'You have no seat in this round.': 'No tienes puesto en esta ronda.',
  'There is no such answer.': 'No existe esa respuesta.',
  'There is no such message.': 'No existe ese mensaje.',
  'Too many messages at once. Slow down.': 'Demasiados mensajes a la vez. Ve más despacio.',
  'Your page sent too many messages. Reload it to go on.':
    'Tu página envió demasiados mensajes. Recárgala para seguir.',
  'Your page sent something that is no message. Reload it to go on.':
    'Tu página envió algo que no es un mensaje. Recárgala para seguir.',
  'Your network is too slow for this page.': 'Tu red es demasiado lenta para esta página.',
  'You opened this class in another tab. That one is in charge now.':
    'Abriste esta clase en otra pestaña. Ahora dirige esa.',
  'You opened your seat in another tab. That one has it now.': 'Abriste tu puesto en otra pestaña. Ahora lo tiene esa.',
  'This class was open in another tab. That one is closed now.':
    'Esta clase estaba abierta en otra pestaña. Esa ya está cerrada.',
  'Your seat was open in another tab, which is closed now. If that was not you, tell your instructor.':
    'Tu puesto estaba abierto en otra pestaña, que ya está cerrada. Si no eras tú, díselo a quien dirige.',
  'The instructor took you off the list of this class.': 'Quien dirige te quitó de la lista de esta clase.',
  'This class was full, and somebody else has your place now. Join again with your name.':
    'Esta clase estaba llena, y ahora otra persona tiene tu sitio. Entra otra vez con tu nombre.',
  'Netsplit made a mistake, and cannot say whether this was done. Look before you try again.':
    'Netsplit cometió un error, y no puede decir si esto se hizo. Mira antes de intentarlo otra vez.',
  'Only a round at L3 runs as fast as that.': 'Solo una ronda en L3 va tan rápido.',
  // Joining a class
  'This browser has a seat in this class already.': 'Este navegador ya tiene un puesto en esta clase.',
  'This class has ended.': 'Esta clase ha acabado.',
  'This class is full.': 'Esta clase está llena.',
  'This class is full: every seat has its student. Try again after this round.':
    'Esta clase está llena: cada puesto tiene su estudiante. Prueba otra vez tras esta ronda.',
  'Your seat is not known here any more. Join again with your name.':
    'Aquí ya no se conoce tu puesto. Entra otra vez con tu nombre.',
  'This code has no class.': 'Este código no tiene clase.',
  'This code has no class. Check the projector.': 'Este código no tiene clase. Mira el muro.',
  'Too many wrong codes came from this network. Wait five minutes.':
    'De esta red llegaron demasiados códigos falsos. Espera cinco minutos.',
  'Too many classes were opened from here. Try again in five minutes.':
    'Desde aquí se abrieron demasiadas clases. Inténtalo en cinco minutos.',
  'A latecomer now plays node {0} of {1}.': 'Alguien llegó tarde y ahora juega el nodo {0} de {1}.',
  'This server has {0} classes open and takes no more. Close one.':
    'Este servidor tiene {0} clases abiertas y no acepta más. Cierra una.',
  'This class is being brought back. Wait a moment.': 'Se está recuperando esta clase. Espera un momento.',
  'No free class code was found. Try again.': 'No se encontró ningún código libre. Inténtalo otra vez.',
  'The server cannot write this down at the moment. Try again.':
    'Ahora el servidor no puede anotar esto. Inténtalo otra vez.',
  'The server cannot do this at the moment. Try again.': 'Ahora el servidor no puede hacer esto. Inténtalo otra vez.',
  'The server could not write this down, so it was not done. Try again.':
    'El servidor no pudo anotar esto, así que no se hizo. Inténtalo otra vez.',
  'A name has at most {0} characters.': 'Un nombre tiene como mucho {0} caracteres.',
  'A name needs at least one letter.': 'Un nombre necesita al menos una letra.',
  'A title has at most {0} characters.': 'Un título tiene como mucho {0} caracteres.',
  'A title needs at least one letter.': 'Un título necesita al menos una letra.',
  "This is not the instructor's key of this class.": 'Esta no es la clave de quien dirige esta clase.',
  // To instructors
  'This class is open on {0} pages with this key. Close one, then try again.':
    'Esta clase está abierta en {0} páginas con esta clave. Cierra una e inténtalo otra vez.',
  'This class was opened too often. Wait a few seconds, then try again.':
    'Esta clase se abrió demasiadas veces. Espera unos segundos e inténtalo otra vez.',
  'The list of this class is full. If names are invented, remove the first one and all like it. Names that have work you remove in Marks, under Students.':
    'La lista de esta clase está llena. Si hay nombres inventados, quita el primero y todos los parecidos. Los nombres con trabajos se quitan en Notas, en Estudiantes.',
  '{0} failed because of a mistake in Netsplit. The round stands still; end it to go on.':
    '{0} falló por un error de Netsplit. La ronda está parada; acábala para seguir.',
  '{0} students do not fit into {1} clusters of {2}. Choose larger clusters.':
    '{0} estudiantes no caben en {1} grupos de {2}. Elige grupos mayores.',
  'Only the instructor can do this.': 'Esto solo puede hacerlo quien dirige.',
  'Only the host can end the class.': 'Solo quien abrió la clase puede acabarla.',
  'A round is being played. End it first.': 'Se juega una ronda. Acábala antes.',
  'There is no such cluster.': 'No existe ese grupo.',
  'The round is over.': 'La ronda ha acabado.',
  'The round is paused already.': 'La ronda ya está en pausa.',
  'The round is running already.': 'La ronda ya está en marcha.',
  'Pause the round first.': 'Pausa antes la ronda.',
  'That message has arrived, or was lost.': 'Ese mensaje ya llegó, o se perdió.',
  'There are two of that message already.': 'De ese mensaje ya hay dos.',
  'That fault is over.': 'Ese fallo ha acabado.',
  'There is no such fault.': 'No existe ese fallo.',
  'Cluster {0} has ended.': 'El grupo {0} ha acabado.',
  'At most {0} faults act on a cluster at a time.': 'En un grupo actúan como mucho {0} fallos a la vez.',
  'At most {0} moments of a round are marked.': 'En una ronda se marcan como mucho {0} momentos.',
  'At most {0} plans run in a cluster at a time. Wait for one to end, or halt all chaos.':
    'En un grupo corren como mucho {0} planes a la vez. Espera a que acabe uno, o para todo el caos.',
  'A cluster of this round has failed. End the round and start another one.':
    'Un grupo de esta ronda ha fallado. Acaba la ronda y empieza otra.',
  'No round is being played in which that student has a seat.':
    'No se juega ninguna ronda en la que tenga puesto ese estudiante.',
  'No student is here who could read it.': 'No hay ningún estudiante que pueda leerlo.',
  'That student is not here now.': 'Ese estudiante no está ahora.',
  'That student is not in this class.': 'Ese estudiante no es de esta clase.',
  'That student has no seat to give in exchange.': 'Ese estudiante no tiene puesto que dar a cambio.',
  'Clusters are formed at the briefing. Move students after it.':
    'Los grupos se forman con las instrucciones. Mueve estudiantes después.',
  'There is no such seat.': 'No existe ese puesto.',
  'The mission can be chosen between rounds.': 'La misión se elige entre rondas.',
  '{0} has no {1} to choose.': '{0} no tiene {1} que elegir.',
  '{0} must be a whole number from {1} to {2}.': '{0} debe ser un número entero de {1} a {2}.',
  '{0} has no start position {1}, nor any other.': '{0} no tiene la posición inicial {1}, ni ninguna otra.',
  '{0} has no start position {1}. It has {2}.': '{0} no tiene la posición inicial {1}. Tiene {2}.',
  'The start position {0} has {1} nodes, not {2}.': 'La posición inicial {0} tiene {1} nodos, no {2}.',
  'There is no such mission.': 'No existe esa misión.',
  'A cluster of this mission has {0} to {1} nodes.': 'Un grupo de esta misión tiene de {0} a {1} nodos.',
  'At {0} a round of this mission lasts at most {1} minutes.':
    'En {0} una ronda de esta misión dura como mucho {1} minutos.',
  'The plan of the next rounds can be chosen between rounds.': 'El plan de las próximas rondas se elige entre rondas.',
  'The briefing comes after the lobby or a debrief.': 'Las instrucciones vienen tras la sala o el repaso.',
  'A round starts from the briefing.': 'Una ronda empieza desde las instrucciones.',
  'A question is open already. Close it first.': 'Ya hay una pregunta abierta. Ciérrala antes.',
  'Two answers are the same. Make them different.': 'Dos respuestas son iguales. Hazlas distintas.',
  'The right answer must be one of the answers.': 'La respuesta correcta debe ser una de las respuestas.',
  'Mark the right answer first.': 'Marca antes la respuesta correcta.',
  'The class has voted twice. Ask a new question.': 'La clase ya ha votado dos veces. Haz otra pregunta.',
  'The class has seen the answer. Ask a new question.': 'La clase ya ha visto la respuesta. Haz otra pregunta.',
  'The first time is still open. Close it first.': 'La primera vez sigue abierta. Ciérrala antes.',
  'These questions are closed for good.': 'Estas preguntas están cerradas para siempre.',
  'These questions are not open.': 'Estas preguntas no están abiertas.',
  'Choose one answer for each question.': 'Elige una respuesta para cada pregunta.',
  'Too many have answered these questions.': 'Ya han respondido demasiadas personas a estas preguntas.',
  'No question is open.': 'No hay ninguna pregunta abierta.',
  'The disk of the server is full. Make room there, then press Go on.':
    'El disco del servidor está lleno. Haz sitio y pulsa Seguir.',
  'The disk works again. Press Go on when you are ready.': 'El disco vuelve a funcionar. Pulsa Seguir cuando quieras.',
  'The server cannot write to its disk. The round stands still; what was confirmed is kept.':
    'El servidor no puede escribir en su disco. La ronda está parada; lo confirmado se conserva.',
  'Nobody was here, so the round was paused. Press Go on when your students are back.':
    'No había nadie, así que la ronda se pausó. Pulsa Seguir cuando vuelvan tus estudiantes.',
  'The server was short of memory, so the round was paused. There is room again: press Go on.':
    'Al servidor le faltaba memoria, así que la ronda se pausó. Ya hay sitio: pulsa Seguir.',
  'The server has no memory for this round now. Wait, or end the round.':
    'El servidor no tiene memoria para esta ronda ahora. Espera o termina la ronda.',
  'The round is being read. Try again in a moment.': 'Se está leyendo la ronda. Inténtalo en un momento.',
  'This class has used its {0} MB on the server. Its rounds are kept. Open a new class to play on.':
    'Esta clase ha usado sus {0} MB en el servidor. Sus rondas se conservan. Abre otra clase para seguir jugando.',
  'This class has used most of its {0} MB on the server. Open a new class after this round.':
    'Esta clase ha usado casi todos sus {0} MB en el servidor. Abre otra clase después de esta ronda.',
  'This class has used its {0} MB for plans. Set faults off by hand, or open a new class.':
    'Esta clase ha usado sus {0} MB para planes. Provoca los fallos a mano o abre otra clase.',
  'Too many plans came from this network. Set faults off by hand, or try again in an hour.':
    'Llegaron demasiados planes desde esta red. Provoca los fallos a mano o inténtalo en una hora.',
  'The server restarted. Nothing that was confirmed is lost; the round is paused where it was. Press Go on when your students are back.':
    'El servidor se reinició. No se pierde nada de lo confirmado; la ronda está en pausa donde estaba. Pulsa Seguir cuando vuelvan tus estudiantes.',
  'Round {0} {1}. It was closed at {2}; its recording is kept.':
    'La ronda {0} no pudo seguir. Se cerró en {2}; su grabación se conserva.',
  // Submissions
  'A write needs "baseRevision", "writer", "count", "submit", and a "content" at most {0} levels deep.':
    'Una escritura necesita "baseRevision", "writer", "count", "submit" y un "content" de {0} niveles como mucho.',
  'A mark needs "of", a "level" ({0}) and a "line" of at most {1} characters.':
    'Una nota necesita "of", un "level" ({0}) y una "line" de {1} caracteres como mucho.',
  'Work that is put in needs "content", and "who" with a "student" or a "name".':
    'Para añadir un trabajo hacen falta "content" y "who", con "student" o "name".',
  'A place on the list needs a "name".': 'Para entrar en la lista hace falta "name".',
  'An item is named by its kind, its name and its occasion.':
    'Una tarea se nombra por su tipo, su nombre y su ocasión.',
  'One student has at most {0} pieces of work in a class.':
    'Cada estudiante tiene como mucho {0} trabajos en una clase.',
  'One student has at most {0} MB of work in a class.':
    'Cada estudiante tiene como mucho {0} MB de trabajos en una clase.',
  'Too much work came from this network. Try again in an hour.':
    'Llegaron demasiados trabajos desde esta red. Inténtalo en una hora.',
  'This is too long to be kept: at most {0} KB are.': 'Es demasiado largo para guardarlo: caben {0} KB como mucho.',
  'This is another worksheet than the one that was set.': 'Esta hoja no es la que se pidió.',
  'The list has a name like this one: {0}. Choose that student, or write another name.':
    'En la lista hay un nombre parecido: {0}. Elige a esa persona, o escribe otro nombre.',
  'The name is gone, but the disk did not delete its work. That goes with the next name, or with the class.':
    'El nombre ya no está, pero el disco no borró sus trabajos. Se irán con el próximo nombre, o con la clase.',
  'Name at most {0} "students" by their ids.': 'Indica como mucho {0} "students" por sus identificadores.',
  'Nothing was handed in for this.': 'Aquí no se ha entregado nada.',
  'Too much comes at once. Wait a moment.': 'Llega demasiado a la vez. Espera un momento.',
  'Your seat is not known in this class. Ask your instructor for a link to it.':
    'Esta clase no conoce tu puesto. Pide a quien dirige un enlace a él.',
  'Your instructor has made a new link to this seat. Ask for it.':
    'Quien dirige ha creado un enlace nuevo a este puesto. Pídeselo.',
  'The names of this class were removed, and all its work with them.':
    'Se quitaron los nombres de esta clase, y con ellos todos sus trabajos.',
  // Homework
  'This class has no such homework. It may have been withdrawn.':
    'Esta clase no tiene esa tarea. Puede que la hayan retirado.',
  'A class has at most {0} pieces of homework.': 'Una clase tiene como mucho {0} tareas.',
  'This server has no such mission.': 'Este servidor no tiene esa misión.',
  'This mission has no such role.': 'Esta misión no tiene ese papel.',
  'Each worksheet must be one that a round of this mission fills, and stand there once.':
    'Cada hoja debe ser una que se llene con una ronda de esta misión, y figurar una sola vez.',
  'The game was updated since this round was played. Load the page anew, and play it again.':
    'El juego se actualizó después de jugar esta ronda. Vuelve a cargar la página y juégala otra vez.',
  'This round does not pass when it is played again ({0}).': 'Esta ronda no pasa la prueba de volver a jugarla ({0}).',
  'Somebody has handed in this homework, so it stays.': 'Alguien ya entregó esta tarea, así que se queda.',
  'Homework needs "mission", "level", "nodes", "seed", "dueAtMs", "minutes" ({0}) and at most {1} "sheets".':
    'Una tarea necesita "mission", "level", "nodes", "seed", "dueAtMs", "minutes" ({0}) y como mucho {1} "sheets".',
  'Of homework that is set only "dueAtMs" or "par" can be changed.':
    'De una tarea ya puesta solo se puede cambiar "dueAtMs" o "par".',
  // Recordings
  'There is no such recording.': 'No existe esa grabación.',
  'No facts are kept of this recording.': 'De esta grabación no se guardan hechos.',
  'This round is still being played.': 'Esta ronda aún se juega.',
  'This link has expired. Ask your instructor for a new one.': 'Este enlace ha caducado. Pide otro a quien dirige.',
  'Show at most {0} keys, with commas between them.': 'Muestra como mucho {0} claves, separadas por comas.',
  'Only who belongs to a class is told what it played.': 'Solo quien es de una clase puede saber qué jugó.',
  'Only an instructor of the class can do this.': 'Esto solo puede hacerlo quien dirige la clase.',
  'Only whoever opened the class can do this.': 'Esto solo puede hacerlo quien abrió la clase.',
  'How long a class is kept needs "retention", one of {0}.':
    'Para guardar una clase hace falta "retention", uno de {0}.',
  'At most {0} links lead to a recording. Revoke one first.':
    'A una grabación llevan como mucho {0} enlaces. Retira uno antes.',
  'A link needs "names", true or false, and "days", a whole number from 1 to {0}.':
    'Un enlace necesita "names", true o false, y "days", un número entero de 1 a {0}.',
}
