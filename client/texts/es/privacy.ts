import type { english } from '../privacy.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  pageTitle: 'Qué guarda Netsplit',
  lead: 'No necesitas cuenta ni correo electrónico. Nada cuenta tus visitas, y ninguna otra empresa se entera de ellas: todo lo que carga una página viene de este servidor.',
  days: days => (days === 1 ? '1 día' : `${days} días`),
  unknownDays: 'un tiempo',
  server: {
    title: 'En este servidor',
    name: ['Tu nombre', 'Como lo escribes al entrar. No tiene que ser el verdadero. En la clase lo ven todos.'],
    list: [
      'La lista de la clase',
      'Si el docente sube una: tu nombre y tu número de estudiante, nombre de usuario o correo electrónico. Solo los docentes ven ese identificador, y si tu enlace personal se ha usado. La clase ve el nombre cuando entras en un juego, y quien lo escriba sabrá que está en la clase. Ambos se borran con los demás nombres.',
    ],
    rounds: [
      'Tus rondas',
      'Qué hizo cada nodo y cuándo, qué previste o apostaste y qué respondiste a las preguntas. En una ronda no hay ningún nombre, salvo que el docente lo escriba en una pregunta; la lista de la clase dice quién tuvo qué nodo.',
    ],
    work: [
      'Tus hojas y tus tareas',
      'Con tu nombre: tus borradores, qué entregas y cuándo, las jugadas de una ronda que entregas como tarea, tus calificaciones y los comentarios del docente. Desaparecen si te quitan de la lista, si se quitan los nombres, y con la clase.',
    ],
    survey: [
      'Las preguntas antes y después de un curso',
      'Solo totales de toda la clase, y un recibo de que alguien ha respondido. Solo la clave de tu navegador dice que es tuyo. El docente ve totales de cinco estudiantes o más. Hasta entonces tus respuestas están también en la memoria del servidor, para restarlas si te quitan de la lista.',
    ],
    address: [
      'Tu dirección IP',
      'En la memoria, hasta que el servidor se reinicie, para que nadie pruebe códigos sin fin ni llene una clase de nombres inventados: por ella se reconocen, y se quitan. Si alguien prueba demasiados, la dirección se escribe en el registro del servidor.',
    ],
  },
  until: {
    title: 'Cuánto tiempo',
    description: days =>
      `Una clase se borra ${days} después de su último uso, con sus nombres, sus trabajos, sus rondas y todos los enlaces a ellas.`,
    withWork: days =>
      `Si se ha entregado algún trabajo son ${days}, para que dure un semestre. Cada borrador, entrega o calificación es un uso.`,
    back: 'Durante una semana quien la abrió puede recuperarla, y nadie más la encuentra. Después desaparece para siempre. Un servidor con una fecha dudosa, tras unas vacaciones largas por ejemplo, espera unos días más.',
    instructor:
      'Quien abrió la clase puede borrarla en el acto, quitar solo los nombres, o guardarla más tiempo. Una clase con tareas se queda al menos hasta una semana después del último día de entrega.',
    earlyDeletion: '¿Quieres que lo tuyo se borre antes? Pídelo al docente.',
    backups:
      'Los archivos que alguien haya guardado, y las copias que el dueño del servidor haga de su disco, no se borran con ella.',
  },
  who: {
    title: 'Quién puede verlo',
    instructor: 'Los docentes ven todos los nombres, con lo que hizo cada cual.',
    work: 'Ven lo que entregas, pero ningún borrador. Pueden obtener tu enlace personal o sustituirlo: quien lo abre ve todo tu trabajo, también los borradores, así que trátalo como una contraseña. Nadie más de la clase ve tus trabajos ni tus calificaciones.',
    you: 'Tú ves tus propias rondas, con tu propio nombre.',
    links:
      'El docente puede hacer un enlace a una ronda, con nombres o sin ellos. Caduca a los 90 días como mucho, y hasta entonces se guarda la clase. Quien tenga la dirección de una ronda puede verla sin nombres.',
    owner: 'Quien lleva este servidor puede leer todo lo que hay en él.',
  },
  browser: {
    title: 'En tu navegador',
    description: 'No hay cookies. Tu propio navegador recuerda, solo para este servidor:',
    storedItems: [
      'tu nombre y tu puesto en cada clase, para que encuentres el camino de vuelta, y quién había entrado antes de abrir un enlace personal',
      'idioma, colores, sonido, qué curso sigues, y qué has practicado',
      'lo que escribiste en una ficha: en una clase hasta que lo tenga el servidor, sin clase para siempre',
      'tus tareas: el nombre que escribiste, tus intentos y tus respuestas',
      'los momentos que marcaste en una repetición, con tus notas',
      'si das clase: las claves de tus clases y la clave para abrir una, por dónde va tu lección, tus planes de sesión, y quién inyecta fallos',
      'si abres la tabla del curso: sus métricas, como números sin nombres. Se borran con la clave de la clase, y cuando quitas aquí sus nombres',
      'hasta que cierres la pestaña: tu ronda de práctica, tu respuesta durante una pausa, una ronda que una página pasa a otra, y la clave o el puesto con que se abrió la página',
    ],
    forget:
      '«Cerrar sesión» lo quita todo, salvo los ajustes, el progreso de práctica y los planes de sesión. Un enlace que hayas abierto sigue en el historial del navegador hasta que lo borres allí.',
  },
  classes: {
    title: 'Tus clases',
    description: 'Este navegador tiene las claves de estas clases.',
    gone: title => `La clase ${title} está borrada.`,
  },
  retention: {
    title: 'Guardar o borrar esta clase',
    more: 'Qué se guarda, y quién lo ve',
    on: date => `Sus nombres, rondas y enlaces se borran el ${date}. En la semana siguiente puedes recuperar la clase.`,
    unused: date =>
      `Sus nombres, rondas y enlaces se borran el ${date}, salvo que la clase se use otra vez. En la semana siguiente puedes recuperarla.`,
    wasDeleted: until =>
      `Nadie la usó en mucho tiempo. Hasta el ${until} puedes recuperarla, con sus nombres y rondas.`,
    wasDeletedTitle: 'Esta clase se borró',
    bringBack: 'Recuperar la clase',
    doubt: (clockDate, ran) =>
      `Por ahora no se borra nada por fecha: el reloj de este servidor dice ${clockDate}, pero la última vez funcionó el ${ran}.`,
    never: 'Se queda hasta que la borres.',
    nameless: 'Ya no tiene nombres.',
    retainFor: 'Guardarla',
    year: 'Un año',
    always: 'Hasta que la borre',
    names: 'Quitar los nombres',
    all: 'Borrar la clase',
    ends: 'La clase acaba ahora, para todos.',
    sureNames: {
      title: '¿Quitar todos los nombres para siempre?',
      description:
        'Desaparecen: el nombre de cada estudiante, el nombre de la clase, todas las hojas, tareas y calificaciones, las preguntas que hiciste y el enlace de quien te ayuda. Tus estudiantes ya no encuentran sus propias rondas. Las repeticiones y los informes se quedan, y llaman a cada cual por la letra de su nodo.',
      yes: 'Sí, quitar los nombres',
      no: 'Dejarlos',
    },
    sureAll: {
      title: '¿Borrar la clase entera para siempre?',
      description:
        'Desaparecen: todos los nombres, todos los trabajos con sus calificaciones, todas las rondas con sus repeticiones e informes, y cada enlace a ellas, para ti y para tus estudiantes. Nadie puede recuperarlos.',
      yes: 'Sí, borrar todo',
      no: 'No borrar',
    },
  },
}
