import type { english } from './en.ts'

export const spanish: typeof english = {
  ladder: {
    idea: ['Fusión, concesión, consenso: el coste sube.', 'Usa lo más barato que mantenga tu invariante.'],
    speakerNotes:
      'Fusiona cuando cualquier orden de los cambios dé un buen resultado. Usa una concesión cuando deba trabajar un solo nodo cada vez. Usa consenso cuando dos respuestas distintas violarían un invariante para siempre.',
    question: 'Una tarea nocturna, un nombre único, los «me gusta». ¿Qué paso usas?',
    answer:
      'La tarea: concesión, con token de fencing si dos ejecuciones harían daño. El nombre: consenso. Los «me gusta»: fusión.',
    vote: {
      options: [
        'Consenso, concesión, fusión',
        'Concesión, fusión, consenso',
        'Concesión, consenso, fusión',
        'Consenso para los tres',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Usemos consenso para todo, por si acaso.',
        reply: 'Entonces cada escritura espera a una mayoría, y el lado que no la tiene se para.',
      },
      {
        response: 'No usemos nunca consenso, es lento.',
        reply: 'Entonces dos personas reciben el mismo nombre, y ninguna fusión lo repara sin quitárselo a una.',
      },
    ],
    sources: { 'bailis-2014b': '' },
    summary:
      'Tres escalones. Fusión: dos nodos intercambian sus cambios. Concesión: un nodo con un anillo que se agota. Consenso: cinco nodos, tres de ellos sobre una barra. Bajo cada escalón la espera es más larga.',
    labels: { merge: 'Fusión', lease: 'Concesión', agree: 'Consenso', majority: '3 de 5' },
  },
  quorum: {
    idea: ['Lectura y escritura comparten una réplica.', 'Esa réplica tiene la última escritura completa.'],
    speakerNotes:
      'Con N réplicas, una lectura pregunta a R y una escritura espera a W. Los quórums siempre se solapan si R + W es mayor que N.',
    question: 'Cinco réplicas. Una escritura espera a 4. ¿Quórum de lectura mínimo?',
    answer: '2. Con R + W > N cada lectura ve la última escritura completada, y 2 + 4 > 5.',
    vote: { options: ['1', '2', '3', '4'], correctOption: 1 },
    commonResponses: [
      {
        response: 'Un quórum es una mayoría.',
        reply: 'A menudo, porque 3 y 3 tratan igual lecturas y escrituras. Pero 2 y 4 también se solapan.',
      },
      {
        response: 'Entonces toda lectura es correcta.',
        reply:
          'Aún no. Durante una escritura, una lectura puede ver el valor nuevo y la siguiente el antiguo, así que quien lee reescribe antes lo que encontró.',
      },
    ],
    sources: { 'gifford-1979': '', 'attiya-1995': 'reescribir' },
    summary:
      'Cinco nodos en fila. Una barra, escribir, está bajo cuatro de ellos. Otra barra, leer, espera junto a la fila, y su longitud es desconocida.',
    labels: { copies: 'N = 5 réplicas', write: 'escribir: W = 4', read: 'leer: R = ?' },
  },
  lease: {
    idea: ['Una concesión es un cerrojo que caduca.', 'No hace falta contactar con su titular.'],
    speakerNotes:
      'El titular cuenta desde que envió la petición que fue concedida. El servicio de cerrojos cuenta desde que la concedió. Así el titular se detiene primero.',
    question: 'El titular está aislado. ¿Desde cuándo queda libre el cerrojo?',
    answer:
      'Cuando la concesión caduca según el reloj del servicio de cerrojos, y un margen de deriva después: los dos relojes pueden ir a distinto ritmo.',
    vote: {
      options: [
        'Enseguida',
        'Justo cuando caduca la concesión',
        'Un poco después de que caduque',
        'Solo cuando el titular lo libere',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Dile que pare.', reply: 'Está aislado y el mensaje no le llega.' },
      {
        response: 'Que compruebe su concesión y luego escriba.',
        reply: 'Puede detenerse entre las dos cosas. De eso trata la tarjeta de los tokens de fencing.',
      },
    ],
    sources: { 'gray-1989': '' },
    summary:
      'El líder A, al que le queda un tercio de su concesión, está aislado por una partición. Al otro lado hay cuatro nodos y un cliente que pregunta: ¿quién tiene el cerrojo?',
    labels: { left: '1/3 de concesión', who: '¿Quién tiene el cerrojo?' },
  },
  fencing: {
    idea: ['Cada concesión lleva un token de fencing mayor.', 'El almacén rechaza los menores que el ya visto.'],
    speakerNotes:
      'El titular anterior puede no saber que su concesión caducó, así que el almacén debe comprobar el token.',
    question: 'B tiene el 34, pero aún no lo ha usado. ¿Se acepta la escritura de A?',
    answer:
      'Sí, porque el almacén no ha visto el 34. No hace daño si B muestra su 34 al leer: B ve entonces la escritura de A, y desde ahí el 33 se rechaza.',
    vote: { options: ['Sí', 'No: 33 es menor que 34', 'No: la concesión de A caducó'], correctOption: 0 },
    commonResponses: [
      {
        response: 'El servicio de cerrojos puede rechazar a A.',
        reply: 'La escritura de A no va allí, solo al almacén.',
      },
      { response: 'A puede comprobar su concesión otra vez.', reply: 'Y detenerse después de comprobarla.' },
    ],
    sources: { 'kleppmann-2016': '', 'burrows-2006': 'allí se llama sequencer' },
    summary:
      'Tres líneas de tiempo: A, B y el almacén. A recibe la concesión 33 y se detiene. B recibe la concesión 34. A se reanuda, y su escritura con el 33 va camino del almacén.',
    labels: {
      first: 'token 33',
      second: 'token 34',
      paused: 'A en pausa',
      write: 'escribe, 33',
      store: 'almacén',
    },
  },
  paxos: {
    idea: ['Paxos elige un valor, en dos fases.', 'Quien propone adopta lo que pudo ser elegido.'],
    speakerNotes:
      'En la fase 1, una mayoría de acceptors promete rechazar ballots menores e informa de lo que ha aceptado. En la fase 2, el proposer propone el valor informado con el ballot más alto, o el suyo si no hay ninguno. Un valor queda elegido cuando una mayoría lo acepta en un mismo ballot.',
    question: 'A quiere «este» y tiene estas tres promesas. ¿Qué debe proponer?',
    answer:
      '«Sur», el valor con el ballot más alto. Puede que D y E también lo aceptaran en el ballot 5, y entonces ya está elegido.',
    vote: { options: ['Este', 'Norte', 'Sur', 'Nada, hasta que prometan los cinco'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Solo un acceptor tiene «sur», así que no está elegido.',
        reply: 'A no sabe nada de D ni de E. Con C forman una mayoría.',
      },
      { response: 'Esperar a los cinco.', reply: 'Entonces un solo nodo caído detiene todas las decisiones.' },
    ],
    sources: { 'lamport-2001': 'sección 2.2' },
    summary:
      'A propone con el ballot 7 y tiene tres promesas. A no ha aceptado nada, B aceptó norte en el ballot 3 y C aceptó sur en el ballot 5. D y E no han respondido.',
    labels: {
      promises: 'Promesas para el ballot 7',
      nothing: 'nada',
      north: 'norte, ballot 3',
      south: 'sur, ballot 5',
      accepted: 'aceptado hasta ahora',
      silent: 'sin respuesta',
    },
  },
  raft: {
    idea: ['En Raft, el líder confirma una entrada', 'de su propio mandato al tenerla la mayoría.'],
    speakerNotes:
      'Un líder solo cuenta réplicas de las entradas de su propio mandato, y las anteriores se confirman con ellas. Un nodo solo vota a un candidato cuyo registro esté al menos tan al día como el suyo. Así, todo líder posterior tiene todas las entradas confirmadas.',
    question: 'A confirmó la entrada 3 y cayó. ¿Puede D llegar a ser el líder?',
    answer:
      'No. D necesita tres votos. B y C tienen la entrada 3 y rechazan a un candidato sin ella, así que solo quedan D y E.',
    vote: { options: ['Sí, y la entrada 3 se pierde', 'Sí, y recupera la entrada 3', 'No'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Gana el registro más largo.',
        reply: 'Los votantes comparan primero el mandato de la última entrada. La longitud solo desempata.',
      },
      {
        response: 'Una entrada que tiene la mayoría siempre está confirmada.',
        reply: 'No si es de un mandato anterior. La figura 8 del artículo muestra cómo se sobrescribe una entrada así.',
      },
    ],
    sources: { 'ongaro-2014': 'secciones 5.3 y 5.4' },
    summary:
      'Los registros de cinco nodos. El líder A ha caído. A, B y C tienen las entradas 1 a 3, y D y E solo la 1 y la 2. D es candidato.',
    labels: { leader: 'el líder, caído', majority: 'la entrada 3 está en 3 de 5 nodos', candidate: 'candidato' },
  },
  idempotency: {
    idea: ['Si hacerlo dos veces es como hacerlo una,', 'es idempotente, y puedes reintentar.'],
    speakerNotes: 'Sin respuesta no quiere decir «no hecho». Así que decide pronto qué peticiones se pueden repetir.',
    question: '«Pon el precio a 20» o «suma 20»: ¿cuál puedes enviar dos veces?',
    answer:
      '«Pon», si nadie más lo cambia entre medias. «Suma» necesita una clave de idempotencia, y el banco aplica cada clave una vez.',
    vote: { options: ['Solo «pon el precio a 20»', 'Solo «suma 20»', 'Los dos', 'Ninguno'], correctOption: 0 },
    commonResponses: [
      {
        response: 'No hay respuesta, así que falló.',
        reply: 'Puede que la respuesta se perdiera, y el dinero ya no esté.',
      },
      {
        response: 'Un reintento lleva una clave nueva.',
        reply: 'Entonces el banco cobra dos veces. La clave es de la compra, no del intento.',
      },
    ],
    sources: { 'rfc-9110': 'sección 9.2.2' },
    summary:
      'Un cliente pide a una caja pagar 20. La orden con la clave k7 llega al banco. La respuesta se pierde. Sale una segunda orden, con la misma clave k7.',
    labels: { till: 'caja', bank: 'banco', pay: 'pagar 20', order: 'pagar 20, clave k7', lost: 'respuesta perdida' },
  },
  backpressure: {
    idea: ['Con sobrecarga, limita la cola: descarta carga', 'o frena a los emisores con contrapresión.'],
    speakerNotes:
      'Rechazar trabajo es descarte de carga. Hacer que quien envía frene es contrapresión. Necesitas las dos cosas.',
    question: 'Una petición tarda 3 s. El cliente espera 30 s. ¿Cola útil máxima?',
    answer:
      'Diez como mucho, contando al que está siendo atendido: el undécimo acabaría a los 33 s. Mejor menos, porque los mensajes también tardan.',
    vote: {
      options: ['3', '10', '30', 'No hay límite'],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Con una cola más larga no se pierde a nadie.',
        reply: 'Se pierden más tarde, tras trabajar para otros que ya habían agotado su tiempo de espera.',
      },
      { response: 'Añade máquinas.', reply: 'Sí, ¿y hasta que arranquen? Una cola crece en segundos.' },
    ],
    sources: { 'beyer-2016': 'capítulos 21 y 22' },
    summary:
      'Una cola de clientes ante el nodo A. Cada uno muestra los segundos que le quedan de espera, menos cuanto más adelante. Llega uno nuevo con 30 segundos.',
    labels: { left: 'Segundos de espera que le quedan', each: '3 s cada uno', arrives: 'nuevo' },
  },
  'circuit-breaker': {
    idea: ['Tras muchos fallos, deja de llamar un rato.', 'Luego deja pasar una llamada de prueba.'],
    speakerNotes:
      'Ayuda a los dos lados. Tus clientes no esperan en vano, y el servicio que falla tiene tiempo de recuperarse.',
    question: 'Has dejado de llamar. ¿Qué reciben ahora tus clientes?',
    answer:
      'Una alternativa inmediata: un valor obsoleto, la página sin esa parte, o un error. Elígela antes del fallo.',
    vote: null,
    commonResponses: [
      {
        response: 'Abierto quiere decir que las llamadas pasan.',
        reply: 'Como en la electricidad, un circuito abierto no deja pasar nada.',
      },
      {
        response: 'Reintentar es más barato.',
        reply:
          'Un intento, sí. Mil clientes que prueban tres veces envían tres mil llamadas a un servicio que no puede con mil.',
      },
    ],
    sources: { 'nygard-2007': '' },
    summary:
      'Tres enlaces de A a B. Cerrado: las llamadas pasan. Abierto: el enlace tiene un hueco, B se ha caído y no pasa ninguna. Medio abierto: pasa una sola llamada.',
    labels: {
      closed: 'Cerrado',
      all: 'las llamadas pasan',
      open: 'Abierto',
      none: 'no pasa ninguna',
      half: 'Medio abierto',
      one: 'una llamada de prueba',
    },
  },
}
