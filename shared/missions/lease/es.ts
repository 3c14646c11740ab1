import { formatClock, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { LeaseText } from './en.ts'
import { spanish as play } from './play/es.ts'
import type { Action, LeaseTypes, Message } from './state.ts'

const lesson: Lesson = {
  brief:
    'Varios operarios actualizan un archivo por turnos. Cada turno es una concesión: un cerrojo que caduca. Un operario congelado puede despertar, escribir tarde y borrar trabajo más reciente. Por eso cada turno lleva un número, su token.',
  ruleCard: {
    title: 'Reglas de la concesión',
    rules: [
      {
        strong: 'El cerrojo es una concesión:',
        rest: time =>
          `caduca tras ${time('leaseMs')}, y queda libre tras un margen de deriva de ${time('driftMarginMs')}.`,
      },
      {
        strong: 'El operario cuenta desde que envió',
        rest: 'la petición que fue concedida. Así para primero.',
      },
      {
        strong: 'Escribe solo mientras esté vigente.',
        rest: 'Una pausa tras comprobarlo aún puede retrasar la escritura.',
      },
      { strong: 'Cada concesión lleva un fencing token mayor.', rest: 'Va en cada lectura y escritura.' },
      { strong: 'El servidor de archivos rechaza', rest: 'todo token menor que uno ya visto.' },
    ],
  },
  roles: {
    worker: {
      name: 'Operario',
      description:
        'Eres un operario. Pide el cerrojo, suma las peticiones de tus clientes al contador del archivo y escribe antes de que se acabe tu tiempo.',
      ruleCard: {
        title: 'Reglas del operario',
        rules: [
          {
            strong: 'El cerrojo es una concesión:',
            rest: time => `dura ${time('leaseMs')} desde que enviaste la petición que fue concedida.`,
          },
          { strong: 'Escribe solo mientras esté vigente.', rest: 'Si caducó, pide otra.' },
          {
            strong: time => `Trabajar lleva ${time('workMs')}.`,
            rest: time => `Empieza si quedan al menos ${time('marginMs')}, o pide otra.`,
          },
          { strong: '¿No hay clientes?', rest: 'Libera el cerrojo para los demás.' },
          { strong: 'Una pausa puede retrasar cualquier escritura.', rest: 'Su fencing token permite rechazarla.' },
        ],
      },
    },
    lock: {
      name: 'Servicio de cerrojos',
      description:
        'Eres el servicio de cerrojos. Da el cerrojo a un solo operario cada vez. Si no lo devuelve, pásalo cuando sea seguro que su tiempo acabó.',
      ruleCard: {
        title: 'Reglas del servicio de cerrojos',
        rules: [
          {
            strong: 'Una concesión dura',
            rest: time => `${time('leaseMs')} desde que la das, o hasta que la liberen.`,
          },
          { strong: 'Mientras esté vigente,', rest: 'pon a los demás en cola. Un titular que calla puede estar vivo.' },
          { strong: '¿Liberada? Concede el cerrojo', rest: 'al primero de la cola.' },
          {
            strong: time => `¿Caducada? Espera antes ${time('driftMarginMs')}:`,
            rest: 'el margen de deriva. El reloj del titular puede ir lento.',
          },
          { strong: 'Cada concesión lleva un fencing token mayor.', rest: 'El último se persiste.' },
        ],
      },
    },
    file: {
      name: 'Servidor de archivos',
      description:
        'Eres el servidor de archivos. Cada petición muestra su token. Rechaza el que sea menor que el más alto que hayas visto: ese turno ya terminó.',
      ruleCard: {
        title: 'Reglas del servidor de archivos',
        rules: [
          { strong: 'Cada concesión lleva un fencing token,', rest: 'un número mayor que el anterior.' },
          { strong: 'Las lecturas también lo llevan.', rest: 'Quien lee parte de lo que vio.' },
          { strong: 'Rechaza un token menor que el más alto.', rest: 'No necesitas reloj.' },
          { strong: 'Acepta pronto los demás:', rest: 'la concesión se agota.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Duplica los mensajes al servidor de archivos. Un duplicado que llega a tiempo no cambia nada.',
      faultType: 'duplicate',
    },
    {
      atMs: 1_000,
      cue: 'Retrasa algunos mensajes al servidor de archivos. Llegarán cuando otro operario tenga el cerrojo.',
      faultType: 'latency',
    },
    {
      atMs: 20_000,
      cue: 'Pausa al titular del cerrojo mientras trabaja. Pregunta qué ve a quien hace de servicio de cerrojos.',
      faultType: 'pause',
      question: 'El titular calla. ¿Cuál es el primer momento seguro para volver a conceder el cerrojo?',
      answers: [
        'Enseguida',
        'Justo cuando caduca la concesión',
        'Un poco después de que caduque',
        'Solo cuando el titular lo libere',
      ],
    },
    {
      atMs: 100_000,
      cue: 'Retrasa los mensajes del titular al servidor de archivos. Su escritura sale a tiempo, pero llega tarde.',
      faultType: 'latency',
      question: 'El titular miró su reloj y escribió a tiempo. ¿Quién puede detener la escritura retrasada?',
      answers: ['El titular', 'El servicio de cerrojos', 'El servidor de archivos'],
    },
    {
      atMs: 170_000,
      cue: 'Pausa al titular justo después de que compruebe su concesión. Su escritura sale tarde, y solo la detiene el fencing token.',
      faultType: 'pause',
    },
  ],
  questions: [
    {
      question:
        'Los relojes difieren unos segundos, pero van al mismo ritmo. ¿Desde cuándo debe medir su concesión un operario?',
      facts: 'lease-kept',
      answers: [
        'Desde que envió la petición concedida',
        'Desde que envió su último reintento',
        'Desde que le llega la concesión',
        'Desde la marca de tiempo de la concesión',
      ],
    },
    {
      question: 'Con una concesión de diez minutos, ¿sobrarían los fencing tokens?',
      facts: 'fencing-monotonic',
      answers: [
        'Sí, ninguna pausa dura tanto',
        'No, una escritura puede retrasarse aún más',
        'Sí, si los relojes son exactos',
      ],
    },
    {
      question:
        'El servidor de archivos respondió a una lectura con el token 8. Luego llega una escritura con el 7. ¿Por qué debe rechazarla?',
      facts: 'no-lost-update',
      answers: [
        'Su valor es demasiado bajo',
        'El titular del token 8 la sobrescribiría',
        'Se lo ha pedido el servicio de cerrojos',
      ],
    },
    {
      question:
        'El cerrojo se concede antes de tiempo, pero el servidor de archivos comprueba cada token. ¿Qué sale mal?',
      facts: 'one-holder',
      answers: ['Se pierden actualizaciones', 'Se rechaza trabajo y hay que repetirlo', 'Nada en absoluto'],
    },
  ],
  glossary: {
    cerrojo:
      'El derecho exclusivo a modificar un recurso. Mientras lo tiene un operario, su titular, los demás deben esperar.',
    'servicio de cerrojos': 'El nodo que concede el cerrojo y pone en cola a los operarios que lo esperan.',
    concesión:
      'Un cerrojo que caduca tras un tiempo fijo (lease). Así un titular que se cae no bloquea a los demás para siempre.',
    'margen de deriva':
      'Lo que espera el servicio de cerrojos tras caducar una concesión. Cubre relojes que adelantan o atrasan hasta un 5 %.',
    'exclusión mutua': 'En cada momento, como máximo un operario tiene el cerrojo.',
    linealizable:
      'Cada incremento parece ocurrir en un instante entre su petición y su respuesta, así que nunca hay dos con el mismo valor.',
    'fencing token':
      'Un número que crece con cada concesión. El almacén rechaza todo token menor que el más alto que ha visto.',
    sequencer: 'El nombre del fencing token en Chubby, el servicio de cerrojos de Google.',
    'escritura obsoleta': 'Una escritura cuyo fencing token es menor que otro que el servidor de archivos ya ha visto.',
    lote: 'Las peticiones de clientes que un operario atiende juntas, con una sola escritura.',
    'pausa de proceso':
      'Un periodo en el que un programa no se ejecuta, por ejemplo durante la recolección de basura. El programa no lo nota.',
    'actualización perdida':
      'Dos operarios leen el mismo valor y ambos escriben. La segunda escritura sobrescribe la primera.',
  },
}

const clock = (ms: Json | undefined): string => formatClock(Number(ms), 'm:ss')
const seconds = (ms: Json | undefined): string => formatSecondsWithUnit(Number(ms), 'short', ',')

const invariants: LeaseText['invariants'] = {
  'no-lost-update': {
    name: 'Sin actualizaciones perdidas',
    statement: 'Dos incrementos nunca devuelven el mismo valor.',
    prevention:
      'Un operario solo debe responder cuando su escritura está guardada. El servidor de archivos debe rechazar todo fencing token menor que el más alto que haya visto en una lectura o una escritura.',
    sentence: values =>
      `Dos clientes recibieron el valor ${values['count']}, de ${values['first']} en ${clock(values['firstMs'])} y de ${values['second']} en ${clock(values['atMs'])}: una actualización perdida.${values['staleToken'] === null ? '' : ` ${values['store']} había aceptado el fencing token obsoleto ${values['staleToken']}.`}`,
  },
  'fencing-monotonic': {
    name: 'Fencing tokens monótonos',
    statement: 'El servidor de archivos no acepta un fencing token menor que el más alto que ha visto.',
    prevention:
      'Persiste el token más alto y rechaza toda escritura con uno menor. No hace falta reloj, y una concesión más larga no lo sustituye.',
    sentence: values =>
      `${values['store']} aceptó una escritura con el fencing token ${values['token']} en ${clock(values['atMs'])}. Había visto el token ${values['highest']} en ${clock(values['seenMs'])}.`,
  },
  'one-holder': {
    name: 'Exclusión mutua',
    statement: 'Nunca hay dos operarios con una concesión a la vez.',
    prevention:
      'Concede el cerrojo solo cuando lo liberen, o cuando hayan pasado su concesión y el margen de deriva. Un titular que calla puede seguir en marcha.',
    sentence: values =>
      `${values['lock']} dio el cerrojo a ${values['second']} cuando a la concesión de ${values['first']} le quedaban ${seconds(values['remainingMs'])}, así que dos operarios lo tuvieron a la vez.${
        values['assumption'] === null
          ? ''
          : ` Las concesiones suponen una deriva acotada, pero el reloj de ${values['isLockFast'] === true ? `${values['lock']} se adelantó` : `${values['first']} se atrasó`} demasiado.`
      }`,
  },
  'lease-kept': {
    name: 'Sin escribir tras caducar',
    statement: 'Ningún operario decide escribir con la concesión caducada.',
    prevention:
      'Cuenta desde que enviaste la petición que fue concedida, y comprueba la concesión antes de cada escritura. Una pausa o un retraso aún pueden hacerla llegar tarde: solo la detiene el fencing token.',
    sentence: values =>
      `${values['node']} escribió sin una concesión vigente${values['wasPaused'] === true ? ' tras una pausa' : ''}: la del fencing token ${values['token']} había caducado ${seconds(values['lateByMs'])} antes.`,
  },
  'writes-apart': {
    name: 'Sin escrituras intercaladas',
    statement: 'Las escrituras de concesiones distintas nunca se intercalan.',
    prevention: 'Cuando el servidor de archivos ha visto un token, debe rechazar siempre los menores.',
    sentence: values =>
      `${values['resource']} guardó escrituras con el token ${values['outerGrant']} en ${clock(values['firstMs'])} y en ${clock(values['againMs'])}. Entre ellas guardó una de ${values['inner']}, con el token ${values['innerGrant']}.`,
  },
}

const actionPhrases = {
  acquire: 'pide una concesión nueva',
  'reply-without-lock': 'responde a un cliente sin el cerrojo',
  'begin-batch': 'empieza su trabajo',
  'finish-batch': 'ha acabado su trabajo',
  write: 'decide escribir',
  'send-write': 'envía la escritura que había decidido',
  release: 'libera el cerrojo',
  retry: 'no tiene respuesta y reintenta',
  'decline-grant': 'declina una concesión que no necesita',
  'record-read': 'anota el valor que ha leído',
  reply: 'responde a sus clientes',
  'abandon-lease': 'suelta el cerrojo, porque el servidor de archivos rechazó su token',
  grant: 'concede el cerrojo',
  enqueue: 'pone a un operario en la cola',
  'grant-next': 'da el cerrojo al primero de la cola',
  'resend-grant': 'reenvía su concesión',
  'free-lock': 'marca el cerrojo como libre',
  'serve-read': 'responde a una lectura',
  'accept-write': 'acepta una escritura',
  reject: 'rechaza un token',
  'resend-reply': 'responde a un duplicado igual que antes',
}
const leaseStartPhrases = {
  'acquire-sent': 'desde la petición que fue concedida',
  'grant-received': 'desde que le llegó',
  'grant-timestamp': 'desde la marca de tiempo del servicio de cerrojos',
}
const timerPhrases: { readonly [name: string]: string } = {
  'grant-ended': 've que el cerrojo está libre',
  idle: 'tiene un cliente y no tiene el cerrojo',
  ready: 'tiene el cerrojo y puede empezar a trabajar',
  'work-done': 'llega al final de su trabajo',
  send: 'ya puede enviar su escritura',
  'lease-expired': 've que su concesión caducó',
  retry: 'agota el tiempo de espera de una respuesta',
}

function describeAction(action: Action): string {
  switch (action.kind) {
    case 'accept-grant':
      return `toma el cerrojo y mide su concesión ${leaseStartPhrases[action.start]}`
    case 'set-margin':
      return `desde ahora empieza solo si quedan al menos ${formatSecondsWithUnit(action.marginMs)}`
    case 'set-lease':
      return `desde ahora da concesiones de ${formatSecondsWithUnit(action.leaseMs)}`
    case 'set-fence-tolerance':
      return `deja pasar tokens hasta ${action.fenceTolerance} por debajo del más alto`
    default:
      return actionPhrases[action.kind]
  }
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'acquire':
      return 'una petición del cerrojo'
    case 'queued':
      return `el puesto ${message.position} de la cola`
    case 'granted':
      return `una concesión con el fencing token ${message.token}`
    case 'release':
      return `la liberación del token ${message.token}`
    case 'read':
      return `una lectura con el fencing token ${message.token}`
    case 'read-reply':
      return `la cuenta ${message.count}, leída con el token ${message.token}`
    case 'write':
      return `una escritura de ${message.count} con el fencing token ${message.token}`
    case 'write-ack':
      return `la confirmación de que ${message.count} está guardado con el token ${message.token}`
    case 'stale-token':
      return `el rechazo del token ${message.token}`
  }
}

const facts: MissionFactText<LeaseTypes> = {
  acted: (node, action) => `${node} ${describeAction(action)}.`,
  sent: (from, to, message) => `${from} envía a ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${describeMessage(message)}.`,
  timerFired: (node, timer) => (timerPhrases[timer] === undefined ? null : `${node} ${timerPhrases[timer]}.`),
}

const describeWrongMove: LeaseText['describeWrongMove'] = (node, action) => {
  switch (action.kind) {
    case 'accept-grant':
      return `${node} contó su concesión ${leaseStartPhrases[action.start]}, y no desde la petición que fue concedida, así que se equivocó en ${seconds(Math.abs(action.excessMs))}.`
    case 'reply-without-lock':
      return `${node} respondió a un cliente sin el cerrojo, y el incremento nunca llegó al archivo.`
    case 'write':
      return `${node} decidió escribir ${seconds(-action.remainingMs)} después de caducar su concesión.`
    case 'retry':
      return (
        action.check &&
        `${node} reintentó su escritura ${seconds(-action.check.remainingMs)} después de caducar su concesión.`
      )
    case 'grant':
    case 'grant-next':
      return action.remainingMs > 0
        ? `${node} dio el cerrojo a ${action.to}, aunque según su propio reloj a la concesión de ${action.holder} le quedaban ${seconds(action.remainingMs)}.`
        : `${node} dio el cerrojo a ${action.to} solo ${seconds(-action.remainingMs)} después de caducar la concesión de ${action.holder}, dentro del margen de deriva.`
    case 'serve-read':
    case 'accept-write':
      return `${node} aceptó la ${action.kind === 'serve-read' ? 'lectura' : 'escritura'} de ${action.from} con el fencing token ${action.token}, aunque ya había visto el token ${action.fence}.`
    case 'set-fence-tolerance':
      return `${node} eligió aceptar fencing tokens hasta ${action.fenceTolerance} por debajo del más alto, aunque ninguno es seguro.`
    default:
      return null
  }
}

const view: LeaseText['view'] = {
  role: { worker: 'un operario', lock: 'el cerrojo', file: 'el archivo' },
  roleWithToken: {
    worker: token => `cree que tiene el cerrojo, token ${token}`,
    lock: token => `servicio de cerrojos, último token ${token}`,
    file: token => `servidor de archivos, token más alto ${token}`,
  },
  command: 'sumar 1',
  reply: count => `hecho, ${count}`,
  card: {
    acquire: from => `${from} pide el cerrojo`,
    wait: (from, position) => `${from} te pone en cola, puesto ${position}`,
    granted: (from, token) => `${from} te da el cerrojo, fencing token ${token}`,
    release: (from, token) => `${from} libera el token ${token}`,
    read: (from, token) => `${from} lee con el token ${token}`,
    write: (from, count, token) => `${from} escribe ${count} con el token ${token}`,
    readReply: (from, count) => `${from}: el archivo dice ${count}`,
    stored: (from, count) => `${from} ha guardado tu ${count}`,
    staleToken: (from, token, fence) => `${from} rechaza el token ${token}: ha visto el ${fence}`,
  },
}

const buttons: LeaseText['buttons'] = {
  acquire: 'Pedir el cerrojo',
  reacquire: lock => `Pedir otra vez a ${lock}`,
  replyWithoutLock: count => `Responder ${count} ya`,
  take: 'Tomar la concesión',
  decline: 'No aceptarla',
  noteCount: 'Anotarlo',
  begin: 'Trabajar',
  finish: 'Acabar el trabajo',
  write: count => `Escribir ${count}`,
  send: 'Enviar la escritura',
  reply: 'Responder: hecho',
  release: 'Liberarlo',
  giveUp: 'Soltar el cerrojo',
  retry: 'Reintentar',
  margin: 'Margen para empezar',
  marginTradeoff: 'más: liberas concesiones sin usar',
  grant: 'Concederlo',
  enqueue: 'A la cola',
  grantTo: node => `Dárselo a ${node}`,
  resend: 'Reenviar',
  acceptRelease: 'Dejarlo libre',
  leaseDuration: 'Duración de la concesión',
  leaseTradeoff: 'más: una pausa bloquea a todos',
  serveRead: 'Servir la lectura',
  accept: 'Aceptar',
  reject: 'Rechazar',
  fenceTolerance: 'Tokens obsoletos que aún pasan',
  fenceToleranceTradeoff: 'más: entran escrituras obsoletas',
}

const debrief: LeaseText['debrief'] = {
  bets: {
    holderRunning: node => `${node} tiene el cerrojo. ¿Está en marcha ahora?`,
    newerToken: token => `¿Ha emitido el servicio de cerrojos un token mayor que ${token}?`,
    lockHeld: '¿Hay una concesión vigente, según el servicio de cerrojos?',
    holderCount: '¿Cuántos operarios creen ahora que el cerrojo es suyo?',
    holderCounts: ['Ninguno', 'Uno', 'Más'],
    noYes: ['No', 'Sí'],
  },
  actual: {
    holder: node => (node === null ? 'El cerrojo estaba libre.' : `${node} tenía el cerrojo.`),
    latestToken: token => `Su último token era el ${token}.`,
    holderCount: count =>
      count === 0 ? 'Ningún operario creía tener el cerrojo.' : count === 1 ? 'Lo creía uno.' : `Lo creían ${count}.`,
    state: {
      ok: node => `${node} estaba en marcha.`,
      paused: node => `${node} estaba en pausa.`,
      crashed: node => `${node} se había caído.`,
    },
  },
  botLog: {
    acquired: 'El cerrojo es mío.',
    leaseStart: {
      'acquire-sent': 'Cuento desde la petición que fue concedida.',
      'grant-received': 'Cuento desde que me llegó.',
      'grant-timestamp': 'Cuento desde la marca de tiempo del mensaje.',
    },
    remaining: time => `A mi concesión le quedan ${time}.`,
    expired: time => `Mi concesión caducó hace ${time}.`,
    lockFree: 'El cerrojo está libre.',
    inDriftMargin: 'La concesión caducó, pero su margen de deriva no ha pasado.',
    lockHeld: (node, time) => `A la concesión de ${node} le quedan ${time}.`,
    tokenArrives: (token, fence) => `Llega el token ${token}, y he visto el ${fence}.`,
    actions: {
      acquire: 'Pido el cerrojo.',
      'begin-batch': 'Empiezo.',
      write: 'Escribo.',
      release: 'Libero el cerrojo.',
      grant: 'Concedo el cerrojo.',
      'grant-next': 'Doy el cerrojo al primero de la cola.',
      enqueue: 'Pongo al operario en la cola.',
      'accept-write': 'Acepto.',
      reject: 'Rechazo.',
    },
  },
}

export const spanish: LeaseText = {
  title: '¿Sigue siendo mío el cerrojo?',
  lesson,
  view,
  play,
  buttons,
  refusals: {
    'wrong-phase': () => 'Ese ya no es tu siguiente paso.',
    'stale-message': () => 'Este mensaje ya no necesita respuesta.',
    'not-first-in-queue': () => 'Ese nodo ya no es el primero de la cola.',
    'wrong-role': () => 'Eso no es parte de tu papel.',
  },
  misconceptions: {
    'no-fence': 'Quien escribe tiene el cerrojo, así que el servidor de archivos no tiene nada que comprobar.',
    'fence-writes-only': 'Solo las escrituras cambian el archivo, así que solo cuentan sus tokens.',
    'check-then-act': 'Comprobé mi concesión antes de empezar el trabajo. Con eso basta.',
    'counts-from-the-answer': 'Mi concesión empieza cuando me llega.',
    'other-clock': 'El mensaje dice cuándo empezó mi concesión, así que puedo comparar esa hora con mi reloj.',
    'early-regrant': 'El titular calla, así que se ha caído y el cerrojo está libre.',
  },
  rules: {
    acquire: 'Cuando espere un cliente, pide el cerrojo.',
    'accept-grant': 'Cuenta tu concesión desde que enviaste la petición que fue concedida, y lee el archivo.',
    'decline-grant': 'Declina una concesión que no necesitas.',
    'record-read': 'Anota el valor. Si tu escritura sin confirmar se guardó, responde a sus clientes.',
    'begin-first-batch': time => `Tras leer, empieza si quedan al menos ${time('marginMs')} de concesión.`,
    'begin-batch': time => `Si esperan más clientes y quedan al menos ${time('marginMs')}, empieza otra vez.`,
    'finish-batch': time => `Tras ${time('workMs')} tu trabajo está listo.`,
    write: 'Escribe solo mientras tu concesión esté vigente.',
    'send-write': time => `Envía la escritura ${time('sendMs')} después de decidirla.`,
    reply: 'Cuando tu escritura se haya guardado, responde a tus clientes.',
    'abandon-lease': 'Si rechazan tu token, libera el cerrojo y descarta tu trabajo.',
    reacquire: 'Si la concesión caducó o queda poco, descarta tu trabajo y pide otra.',
    release: 'Cuando no espere ningún cliente, libera el cerrojo.',
    retry: time => `Reintenta tras ${time('retryMs')} sin respuesta, salvo que tu concesión haya caducado.`,
    'resend-grant': 'Responde a una petición repetida con el mismo token.',
    'free-lock': 'Cuando el titular libere el cerrojo, márcalo como libre.',
    'grant-after-release': 'Cuando liberen el cerrojo, concédelo al primero de la cola.',
    grant: 'Si no corre una concesión ni su margen de deriva y la cola está vacía, concede el cerrojo.',
    enqueue: 'Si corre una concesión o su margen de deriva, o hay otros esperando, pon al operario en la cola.',
    'grant-next': time =>
      `Cuando la concesión lleve ${time('driftMarginMs')} caducada, o se libere, concede el cerrojo al primero de la cola.`,
    'serve-read': 'Responde a una lectura si no has visto un token más alto, y persiste su token.',
    'reject-read': 'Rechaza una lectura con un token menor que el más alto.',
    'resend-reply': 'Da la misma respuesta a un mensaje duplicado, sin cambiar nada.',
    'accept-write': 'Acepta una escritura si no has visto un token más alto.',
    reject: 'Rechaza una escritura con un token menor que el más alto.',
  },
  messageLabels: {
    acquire: 'petición de concesión',
    queued: 'en cola',
    granted: 'concesión',
    release: 'liberación',
    read: 'lectura',
    'read-reply': 'respuesta',
    write: 'escritura',
    'write-ack': 'confirmación',
    'stale-token': 'token obsoleto',
  },
  invariants,
  assumptions: { 'bounded-drift': 'deriva acotada de los relojes' },
  facts,
  describeWrongMove,
  debrief,
  metrics: {
    'add-time': 'Latencia mediana',
    unused: 'Concesiones sin escritura',
    'let-in': 'Escrituras obsoletas aceptadas',
    recovery: 'Tiempo de recuperación',
  },
}
