import type { english } from './en.ts'

export const spanish: typeof english = {
  ladder: {
    idea: ['Unir, permiso o acuerdo: cada paso cuesta más.', 'Toma el más bajo que cumpla tu promesa.'],
    speakerNotes:
      'Une cuando cualquier orden de los cambios dé un buen resultado. Usa un permiso cuando el trabajo deba hacerlo un solo nodo cada vez. Acuerda cuando dos respuestas romperían una promesa para siempre.',
    question: 'Una tarea nocturna, un nombre único, los «me gusta». ¿Qué paso usas?',
    answer:
      'La tarea: permiso, con número de barrera si dos ejecuciones harían daño. El nombre: acuerdo. Los «me gusta»: unir.',
    vote: {
      options: ['Acuerdo, permiso, unir', 'Permiso, unir, acuerdo', 'Permiso, acuerdo, unir', 'Acuerdo para los tres'],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Acordemos todo, por si acaso.',
        reply: 'Entonces cada escritura espera a una mayoría, y el lado que no la tiene se para.',
      },
      {
        response: 'No acordemos nunca, es lento.',
        reply: 'Entonces dos personas reciben el mismo nombre, y ninguna unión lo repara sin quitárselo a una.',
      },
    ],
    sources: { 'bailis-2014b': '' },
    summary:
      'Tres escalones. Unir: dos nodos intercambian sus novedades. Permiso: un nodo con un anillo que se agota. Acuerdo: cinco nodos, tres de ellos sobre una barra. Bajo cada escalón la espera es más larga.',
    labels: { merge: 'Unir', lease: 'Permiso', agree: 'Acuerdo', majority: '3 de 5' },
  },
  quorum: {
    idea: ['Cada lectura y escritura comparten una copia.', 'Esa copia sabe la última escritura acabada.'],
    speakerNotes:
      'Con N copias, una lectura pregunta a R y una escritura espera a W. Los grupos siempre se tocan si R + W es mayor que N.',
    question: 'Cinco copias. Una escritura espera a 4. ¿Cuántas hay que leer?',
    answer: '2. Con R + W > N cada lectura toca la última escritura acabada, y 2 + 4 > 5.',
    vote: { options: ['Al menos 1', 'Al menos 2', 'Al menos 3', 'Al menos 4'], correctOption: 1 },
    commonResponses: [
      {
        response: 'Un quórum es una mayoría.',
        reply: 'A menudo, porque 3 y 3 tratan igual a las dos. 2 y 4 también se tocan.',
      },
      {
        response: 'Entonces toda lectura es correcta.',
        reply:
          'Aún no. Durante una escritura, una lectura puede ver el valor nuevo y la siguiente el antiguo, así que quien lee reescribe antes lo que encontró.',
      },
    ],
    sources: { 'gifford-1979': '', 'attiya-1995': 'reescribir' },
    summary:
      'Cinco nodos en fila. Una barra, escribir, está bajo cuatro de ellos. Otra barra, leer, espera junto a la fila, y su longitud está abierta.',
    labels: { copies: 'N = 5 copias', write: 'escribir: W = 4', read: 'leer: R = ?' },
  },
  lease: {
    idea: ['Un permiso se acaba solo.', 'Nadie tiene que alcanzar a quien lo tiene.'],
    speakerNotes:
      'Quien lo tiene cuenta desde que lo pidió. Quien lo da cuenta desde que lo dio. Así quien lo tiene para primero. Un semáforo en verde también es un permiso.',
    question: 'Quien lo tiene está aislado. ¿Cuándo puede otro tomar el cerrojo?',
    answer:
      'Cuando el permiso acaba según el reloj de quien lo dio, y un poco después: los dos relojes pueden ir a distinto ritmo.',
    vote: {
      options: [
        'Enseguida',
        'Justo cuando acaba el permiso',
        'Un poco después de que acabe el permiso',
        'Solo cuando lo devuelva',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Dile que pare.', reply: 'Está aislado y no oye nada.' },
      {
        response: 'Que mire su permiso y luego escriba.',
        reply: 'Puede detenerse entre las dos cosas. De eso trata la tarjeta de los números de barrera.',
      },
    ],
    sources: { 'gray-1989': '' },
    summary:
      'El líder A, al que le queda un tercio de su permiso, está solo dentro de un corte cerrado. Fuera hay cuatro nodos y un cliente que pregunta: ¿quién tiene el cerrojo?',
    labels: { left: '1/3 del permiso', who: '¿Quién tiene el cerrojo?' },
  },
  fencing: {
    idea: ['Cada permiso nuevo tiene un número mayor.', 'El almacén rechaza los menores que el ya visto.'],
    speakerNotes: 'Quien tuvo el permiso puede no saber que ya no lo tiene. Así que debe saberlo el almacén.',
    question: 'B tiene el 34, pero aún no lo ha usado. ¿Se acepta la escritura de A?',
    answer:
      'Sí, porque el almacén no ha visto el 34. No hace daño si B muestra su 34 al leer: B ve entonces la escritura de A, y desde ahí el 33 se rechaza.',
    vote: { options: ['Sí', 'No: 33 es menor que 34', 'No: el permiso de A se acabó'], correctOption: 0 },
    commonResponses: [
      {
        response: 'El servidor de cerrojos puede rechazar a A.',
        reply: 'La escritura de A no va allí, solo al almacén.',
      },
      { response: 'A puede mirar su permiso otra vez.', reply: 'Y detenerse después de mirarlo.' },
    ],
    sources: { 'kleppmann-2016': '', 'burrows-2006': 'allí se llama sequencer' },
    summary:
      'Tres líneas de tiempo: A, B y el almacén. A recibe el permiso 33 y se detiene. B recibe el permiso 34. A despierta, y su escritura con el 33 va camino del almacén.',
    labels: {
      first: 'permiso 33',
      second: 'permiso 34',
      paused: 'A se detiene',
      write: 'escribe, 33',
      store: 'almacén',
    },
  },
  idempotency: {
    idea: ['Si hacerlo dos veces es como hacerlo una,', 'puedes reintentar sin miedo.'],
    speakerNotes: 'Sin respuesta no quiere decir «no hecho». Así que decide pronto qué peticiones se pueden repetir.',
    question: '«Pon el precio a 20» o «suma 20»: ¿cuál puedes enviar dos veces?',
    answer:
      '«Pon», si nadie más lo cambia entre medias. «Suma» necesita una clave, y el banco anota cada clave una vez.',
    vote: { options: ['«Pon el precio a 20»', '«Suma 20»', 'Los dos', 'Ninguno'], correctOption: 0 },
    commonResponses: [
      {
        response: 'No hay respuesta, así que falló.',
        reply: 'Puede que la respuesta se perdiera, y el dinero ya no esté.',
      },
      {
        response: 'Un intento nuevo lleva una clave nueva.',
        reply: 'Entonces el banco anota los dos. La clave es de la compra, no del intento.',
      },
    ],
    sources: { 'rfc-9110': 'sección 9.2.2' },
    summary:
      'Un cliente pide a una caja pagar 20. La orden con la clave k7 llega al banco. La respuesta se pierde. Sale una segunda orden, con la misma clave k7.',
    labels: { till: 'caja', bank: 'banco', pay: 'pagar 20', order: 'pagar 20, clave k7', lost: 'respuesta perdida' },
  },
  backpressure: {
    idea: ['El trabajo que llega tarde no ayuda a nadie.', 'Di «ocupado» pronto, para que envíen menos.'],
    speakerNotes:
      'Rechazar trabajo es descarte de carga. Hacer que quien envía frene es contrapresión. Necesitas las dos cosas.',
    question: 'Una petición tarda 3 s. Los clientes se van a los 30 s. ¿Cuánta cola?',
    answer:
      'Diez como mucho, contando al que está siendo atendido: el undécimo acabaría a los 33 s. Mejor menos, porque los mensajes también tardan.',
    vote: {
      options: ['3 como mucho', '10 como mucho', '30 como mucho', 'Tanta como quepa en memoria'],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Con una cola más larga no se pierde a nadie.',
        reply: 'Se pierden más tarde, tras trabajar para otros que ya se habían ido.',
      },
      { response: 'Añade máquinas.', reply: 'Sí, ¿y hasta que arranquen? Una cola crece en segundos.' },
    ],
    sources: { 'beyer-2016': 'capítulos 21 y 22' },
    summary:
      'Una cola de clientes ante el nodo A. Cada uno muestra los segundos hasta que se va, menos cuanto más adelante. Llega uno nuevo con 30 segundos.',
    labels: { left: 'Segundos hasta que el cliente se va', each: '3 s cada uno', arrives: 'nuevo' },
  },
  'circuit-breaker': {
    idea: ['Tras muchos fallos, deja de llamar un rato.', 'Luego deja pasar una llamada de prueba.'],
    speakerNotes:
      'Ayuda a los dos lados. Tus clientes no esperan en vano, y el servicio enfermo tiene tiempo de recuperarse.',
    question: 'Has dejado de llamar. ¿Qué reciben ahora tus clientes?',
    answer: 'Algo al instante: un valor más antiguo, la página sin esa parte, o «ahora no». Elígelo antes del fallo.',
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
