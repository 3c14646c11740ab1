import type { english } from './en.ts'

export const spanish: typeof english = {
  readings: {
    reliable: {
      where: 'la primera mitad',
      question: '¿Por qué sigue habiendo cortes donde cada conmutador está duplicado?',
    },
    stories: {
      where: 'la entrada de blog tras ese artículo: tres historias a tu elección',
      question: '¿Cuál de estos cortes podría pasar donde trabajas?',
    },
    github: { where: '', question: '¿Por qué 43 segundos sin un enlace costaron un día?' },
    foundations: {
      where: 'capítulos 1 y 2',
      question: '¿Qué diferencia hay entre que falle una parte y que falle el servicio?',
    },
    backoff: { where: '', question: '¿Cómo puede un reintento convertir un fallo pequeño en uno grande?' },
    copies: {
      where: 'capítulo 5, hasta el final de «Problems with replication lag»',
      question: '¿Qué puede ver quien lee de una copia atrasada?',
    },
    shards: {
      where: 'capítulo 6, antes de «Rebalancing partitions»',
      question: '¿Por qué partir por la primera letra puede saturar una máquina?',
    },
    video: { where: 'una búsqueda: elige un vídeo', question: '¿Dice el vídeo «dos de tres»? ¿Qué tiene eso de malo?' },
    brewer: { where: '', question: '¿Qué debe anotar un servicio durante un corte, para repararlo luego?' },
    linearizable: {
      where: 'capítulo 9, la sección «Linearizability», que incluye CAP',
      question: '¿Qué cuesta actuar como una sola copia, incluso sin corte?',
    },
    jepsen: {
      where: 'el informe sobre una base de datos que uses',
      question: '¿Qué promesa se rompió, y qué fallo la rompió?',
    },
    order: {
      where: 'antes de «Ordering the events totally»',
      question: '¿Por qué «sucedió antes» no ordena todos los sucesos?',
    },
    locks: { where: '', question: '¿Por qué un cerrojo con plazo no basta para proteger un archivo?' },
    raft: { where: 'secciones 5.1 y 5.2', question: '¿Por qué un mandato no puede tener dos líderes?' },
    paxos: { where: 'sección 2.1', question: '¿Qué tres reglas deben cumplirse cuando los nodos eligen un valor?' },
    tail: { where: '', question: '¿Por qué con más máquinas hay más respuestas lentas?' },
    signals: { where: 'capítulo 6', question: '¿Qué cuatro cifras van primero, y por qué esas?' },
    spanner: { where: 'sección 3', question: '¿Qué devuelve TrueTime, en vez de una hora?' },
    dynamo: {
      where: 'secciones 4.4 y 4.5',
      question: '¿Quién une dos versiones de un carrito, y por qué no el almacén?',
    },
    figma: { where: '', question: '¿Quién decide cuando dos diseñadores cambian un mismo color?' },
  },
  terms: [
    { term: 'disponible', meaning: 'Toda petición a un nodo que funciona recibe una respuesta que no es un error.' },
    {
      term: 'contrapresión',
      meaning: 'Una señal de un receptor ocupado que hace frenar a quienes le envían (backpressure).',
    },
    { term: 'fallo bizantino', meaning: 'Un nodo dice algo falso, quizá algo distinto a cada compañero.' },
    {
      term: 'disyuntor',
      meaning:
        'Un interruptor que corta las llamadas a un servicio tras muchos fallos, y luego lo prueba (circuit breaker).',
    },
    {
      term: 'deriva del reloj',
      meaning: 'Cuánto más rápido o más lento que el tiempo real va un reloj (clock drift).',
    },
    { term: 'desfase de relojes', meaning: 'La diferencia entre dos relojes en un mismo momento (clock skew).' },
    {
      term: 'espera de confirmación',
      meaning: 'Retener una respuesta hasta que su sello de tiempo haya pasado con certeza (commit wait).',
    },
    { term: 'compare-and-set', meaning: 'En un solo paso: escribir un valor nuevo solo si el antiguo sigue ahí.' },
    { term: 'consenso', meaning: 'Varios nodos eligen un valor, y ninguno elige nunca otro.' },
    { term: 'fallo por caída', meaning: 'Un nodo se para, y no envía nada más hasta que lo arrancan de nuevo.' },
    {
      term: 'CRDT',
      meaning: 'Datos cuyas copias pueden cambiar solas, y unirse en cualquier orden con el mismo resultado.',
    },
    {
      term: 'sistema distribuido',
      meaning: 'Programas que fallan uno a uno, se conocen solo por mensajes y dan juntos un servicio.',
    },
    {
      term: 'consistencia eventual',
      meaning: 'Cuando paran los cambios y llegan los mensajes, todas las copias acaban iguales.',
    },
    {
      term: 'exactamente una vez',
      meaning: 'El efecto de un mensaje cuenta una vez, por muchas veces que llegue el mensaje.',
    },
    { term: 'abanico', meaning: 'El número de nodos a los que tiene que preguntar una petición (fan-out).' },
    {
      term: 'número de barrera',
      meaning:
        'Un número que crece con cada permiso, para que un almacén pueda rechazar a quien tuvo uno antiguo (fencing token).',
    },
    {
      term: 'punto caliente',
      meaning: 'Un nodo o una clave que recibe muchas más peticiones que los demás (hot spot).',
    },
    { term: 'clave de idempotencia', meaning: 'Un nombre para un trabajo, el mismo en cada intento.' },
    { term: 'idempotente', meaning: 'Hacerlo otra vez no cambia nada más.' },
    {
      term: 'descarte de carga',
      meaning: 'Rechazar algunas peticiones, para atender las demás a tiempo (load shedding).',
    },
    { term: 'fallo por omisión', meaning: 'Un nodo o un enlace pierde algunos mensajes.' },
    { term: 'p99', meaning: 'El tiempo en que se responden 99 de 100 peticiones.' },
    { term: 'fallo parcial', meaning: 'Algunas partes han fallado, y las demás siguen.' },
    { term: 'progreso', meaning: 'Lo que se pide acaba haciéndose. También se llama vivacidad (liveness).' },
    { term: 'reconciliar', meaning: 'Hacer un solo estado de copias que cambiaron por separado.' },
    { term: 'replicación', meaning: 'Guardar los mismos datos en varios nodos.' },
    { term: 'retraso de réplica', meaning: 'Cuánto va una copia por detrás de los datos más nuevos.' },
    { term: 'seguridad', meaning: 'Nunca pasa nada incorrecto. Un sistema que no hace nada es seguro (safety).' },
    { term: 'fragmento', meaning: 'Una parte de los datos, guardada aparte de las demás (shard).' },
    { term: 'fallo de tiempo', meaning: 'Una respuesta es correcta, pero llega tarde.' },
  ],
}
