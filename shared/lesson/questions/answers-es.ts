import type { MissionAnswers } from './mission-questions.ts'

export const answers: MissionAnswers = {
  heartbeat: [
    null,
    {
      option: 3,
      why: 'Solo te llega silencio. Un nodo caído, un nodo lento y un enlace cortado dan el mismo silencio.',
    },
    {
      option: 0,
      why: 'Los latidos esperaban en su buzón. Los lee primero, así que cada compañero que late está al día antes de que mire un temporizador.',
    },
    {
      option: 2,
      why: 'Mientras dura un silencio, una caída parece un nodo lento o un enlace cortado. Solo lo que llega después los distingue.',
    },
    null,
    {
      option: 0,
      why: 'Una espera más corta acaba antes en todo silencio: en el de un nodo muerto y en el de uno lento.',
    },
    null,
  ],
  election: [
    {
      option: 1,
      why: 'Ningún mensaje cruza la partición. Sin confirmaciones de una mayoría, la concesión caduca según el propio reloj del líder.',
    },
    null,
    {
      option: 1,
      why: 'Su reloj siguió avanzando durante la pausa. Si comprueba su concesión antes de atender una petición, ve que ha caducado.',
    },
    null,
    null,
    {
      option: 0,
      why: 'Con un tiempo de espera menor, un latido tardío parece un líder caído. Sigue sin haber dos líderes en un mandato, porque cada nodo vota una vez.',
    },
    null,
  ],
  'quorum-store': [
    {
      option: 2,
      why: 'Cada escritura confirmada está en tres copias, así que una sobrevive a la pérdida de dos. Las tres que quedan aún son un quórum.',
    },
    {
      option: 3,
      why: 'No alcanza un quórum, así que su copia más nueva puede ser vieja. Fallar o esperar no rompe ninguna promesa.',
    },
    {
      option: 1,
      why: 'Una escritura solo se confirma cuando un quórum la tiene en disco. Antes de eso no se prometió nada.',
    },
    null,
    {
      option: 0,
      why: 'Las pocas copias que la tienen pueden fallar, o una lectura puede no verlas. Al cliente se le dijo que estaba a salvo.',
    },
    null,
    { option: 1, why: 'Lo escrito pero no sincronizado sigue en memoria. Solo lo sincronizado está en el disco.' },
  ],
  'logical-clocks': [
    { option: 2, why: 'Ninguno sabía del otro, así que ninguno ocurrió antes que el otro. Son concurrentes.' },
    { option: 0, why: 'Cada lado recibe las operaciones del otro, y todos los nodos las ordenan con la misma regla.' },
    {
      option: 0,
      why: 'Si ningún vector es al menos tan alto como el otro en cada posición, las dos son concurrentes. Un solo número no puede mostrarlo.',
    },
    null,
    null,
    null,
  ],
  cap: [
    {
      option: 0,
      why: 'CAP solo pregunta durante una partición. Con la red entera, un nodo puede estar seguro y aun así responder.',
    },
    {
      option: 2,
      why: 'Un saldo seguro necesita noticias de todos los nodos. El otro lado puede haber pagado desde el corte.',
    },
    {
      option: 2,
      why: 'Cada lista tiene un solo autor, así que dos copias nunca chocan. Los nodos guardan la copia más larga de cada lista.',
    },
    null,
    {
      option: 0,
      why: 'Un nodo solo paga de su propia parte del dinero. Todas las partes juntas nunca son más de lo que hay en la cuenta.',
    },
    {
      option: 1,
      why: '«Seguro» necesita respuesta de todos los nodos. Un corte lo impide en ambos lados, mientras dure.',
    },
    { option: 0, why: 'Ambos lados aceptaron mensajes sin preguntar a nadie, y los unieron después del corte.' },
    { option: 0, why: 'Ambos dicen que no a un cliente, para no arriesgar una promesa.' },
    {
      option: 0,
      why: 'Durante un corte cada lado muestra solo lo que le ha llegado. Nada se pierde, y ninguna respuesta sale antes que su mensaje.',
    },
  ],
  lease: [
    {
      option: 1,
      why: 'El silencio no distingue a quien cayó de quien va lento. Pero un buen operario para solo cuando acaba su permiso.',
    },
    {
      option: 2,
      why: 'La escritura ya salió, y no pasa por el cerrojo. Solo la ve el archivo, con un número demasiado bajo.',
    },
    {
      option: 0,
      why: 'La petición salió antes de que el cerrojo empezara a contar. Así el permiso del operario acaba primero, marquen lo que marquen los relojes.',
    },
    {
      option: 1,
      why: 'Una escritura puede salir en el último segundo de cualquier permiso, y las pausas y los retrasos no tienen límite. Un permiso largo solo alarga la espera.',
    },
    {
      option: 1,
      why: 'Quien tiene el 8 parte de lo que leyó. Su escritura borraría la suma del 7, a la que se dijo «hecho».',
    },
    {
      option: 1,
      why: 'El archivo solo deja entrar al más reciente, así que no se pierde ninguna suma. El número da la seguridad; el permiso ahorra trabajo.',
    },
  ],
  'exactly-once': [
    {
      option: 2,
      why: 'El cargo puede haberse perdido, seguir en camino, o estar anotado con la respuesta perdida. Los tres son el mismo silencio.',
    },
    {
      option: 2,
      why: 'Una cola más larga solo alarga la espera, y reintentar antes añade trabajo. Quien envía debe frenar: contrapresión.',
    },
    {
      option: 1,
      why: 'Una caída vacía la memoria. Si la anotación sobrevive y su clave no, un reintento se anota otra vez.',
    },
    { option: 1, why: 'La caja solo para cuando uno ha llegado. Si se pierde una respuesta, el cargo llega otra vez.' },
    {
      option: 2,
      why: 'La clave debe ser la misma en cada intento de una compra, en cualquier caja, y distinta en la compra siguiente.',
    },
    { option: 1, why: 'Tras muchos fallos no envía nada durante un rato, y el banco puede vaciar su cola.' },
    {
      option: 2,
      why: 'Un mensaje puede enviarse dos veces y llegar dos veces. Solo el efecto que comprueba el número ocurre una vez.',
    },
    {
      option: 1,
      why: 'Meter dos veces lo mismo en un conjunto no cambia nada: es idempotente. Un pago no lo es, y una clave debe hacer que lo sea.',
    },
  ],
  'replicated-log': [
    {
      option: 2,
      why: 'Un registro no tiene huecos, y cada entrada tiene un solo sitio. Tras tu rechazo, el líder retrocede y envía también la 4.',
    },
    { option: 1, why: 'Solo las tenía una minoría, así que nunca se confirmaron. Gana el registro del nuevo líder.' },
    {
      option: 1,
      why: 'Un mandato alto solo dice que lo intentó muchas veces. Un líder debe tener todo lo confirmado: su registro no puede ir por detrás del tuyo.',
    },
    {
      option: 2,
      why: 'Están en una mayoría de discos, y una mayoría elige al próximo líder. Al confirmarse su primera entrada, se confirman las anteriores.',
    },
    {
      option: 2,
      why: 'A un cliente solo se le responde tras confirmar. Su petición pudo hacerse en otro sitio o no hacerse: no puede saberlo.',
    },
    {
      option: 1,
      why: 'Primero cuenta el último mandato. La longitud solo decide entre registros que acaban en el mismo.',
    },
    {
      option: 1,
      why: 'Un nodo cuyo registro acaba en el mandato 3 aún podría salir elegido y cortarla. Si una mayoría tiene una del mandato 4, ya no.',
    },
    {
      option: 1,
      why: 'Un líder aislado no sabe que otro ha escrito después. Una entrada confirmada prueba que aún mandaba.',
    },
  ],
  'latency-budget': [
    {
      option: 2,
      why: 'Una página necesita tres mostradores. Los tres están abiertos en 7/8 × 7/8 × 7/8 de los casos: unos dos de cada tres.',
    },
    {
      option: 1,
      why: 'Enseguida duplica el trabajo, y al final ya es tarde. Tras la espera habitual solo se piden dos veces las pocas partes lentas.',
    },
    {
      option: 1,
      why: 'Una parte tardía retrasa la página, así que las tres pequeñas probabilidades casi se suman. A cada parte le toca un tercio.',
    },
    { option: 1, why: 'Cada copia hace el trabajo, y las respuestas tardías se tiran.' },
    { option: 0, why: 'Ambos le dicen a quien envía que la cola está llena, para que no crezca: contrapresión.' },
    {
      option: 1,
      why: 'Solo se abre después de fallos. Las primeras páginas esperan, y las siguientes ya no preguntan a ese compañero.',
    },
    { option: 1, why: 'Una página sigue sirviendo sin su imagen. Una página con un hueco no debe parecer entera.' },
  ],
  paxos: [
    {
      option: 2,
      why: 'Quien propone el 23 cuenta con lo que le dijiste. Si ahora aceptaras el 14, podría elegirse norte sin que lo supiera.',
    },
    {
      option: 2,
      why: 'Solo cuenta el número más alto. Si se hubiera elegido sur con el 14, la propuesta con el 22 también habría sido sur.',
    },
    {
      option: 1,
      why: 'La seguridad nunca depende del tiempo. Pero nada obliga a un duelo a acabar: descansos al azar o un líder solo lo hacen probable.',
    },
    {
      option: 1,
      why: 'Ese nodo y los dos que callan son una mayoría. No sabes si todos aceptaron sur, así que actúas como si lo hubieran hecho.',
    },
    {
      option: 1,
      why: 'El último aceptador de esa mayoría la escribe en disco. Desde entonces está elegida, aunque ningún nodo lo sepa aún.',
    },
    {
      option: 0,
      why: 'La mayoría que prometió el 35 comparte un nodo con la que eligió. Y toda propuesta entre ambas fue norte, por la misma razón.',
    },
    {
      option: 1,
      why: 'Un líder solo evita los duelos. Los números y las mayorías protegen la elección con cualquier cantidad de proponentes.',
    },
  ],
  sharding: [
    {
      option: 1,
      why: 'El rango caliente cargaría igual a su próximo dueño, y muchos esperan mientras viaja. Ceder uno frío le deja sitio.',
    },
    {
      option: 1,
      why: 'Llega otra vez porque tu respuesta se perdió o tardó. Asumirlo de nuevo pondría valores viejos sobre los nuevos.',
    },
    { option: 1, why: 'Están a salvo en su disco, pero no hay copia. Repartir da sitio, no seguridad.' },
    { option: 0, why: 'Cualquier copia puede responder a una lectura, pero cada copia debe hacer cada escritura.' },
    { option: 0, why: 'Mientras un rango viaja, nadie lo atiende. Solo lo notan quienes quieren sus claves.' },
    { option: 0, why: 'Un dueño antiguo puede no saber que lo han sustituido. Su época más baja lo delata.' },
    {
      option: 1,
      why: 'Un hash reparte claves distintas. Una clave tiene siempre el mismo hash, y por eso los mismos nodos.',
    },
  ],
}
