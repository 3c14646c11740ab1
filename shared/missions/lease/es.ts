import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { FactText } from '../kit/view.ts'
import type { LeaseText } from './en.ts'
import type { Action, Lease, Message } from './state.ts'

const lesson: Lesson = {
  brief:
    'Alguien guarda un cerrojo, alguien un archivo, y los demás son operarios. Los clientes quieren sumar uno a la cuenta del archivo. Un operario obtiene el cerrojo, lee, trabaja y escribe. El cerrojo es un permiso: se acaba solo. Pero un operario puede dormirse, despertar y seguir creyendo que el cerrojo es suyo.',
  ruleCard: {
    title: 'Reglas del permiso',
    rules: [
      { strong: 'El cerrojo es un permiso:', rest: time => `se acaba solo tras ${time('leaseMs')}.` },
      {
        strong: 'El operario cuenta desde que pide,',
        rest: 'el cerrojo desde que lo da. Así el operario para primero.',
      },
      { strong: 'Escribe solo mientras dure.', rest: 'Mira el reloj justo antes.' },
      { strong: 'Cada permiso lleva un número más alto.', rest: 'Viaja con cada lectura y escritura.' },
      { strong: 'El archivo rechaza', rest: 'un número menor que otro que haya visto.' },
    ],
  },
  roles: {
    worker: {
      name: 'Operario',
      description: 'Eres un operario: consigue el cerrojo y escribe solo mientras dure tu permiso.',
      ruleCard: {
        title: 'Reglas del operario',
        rules: [
          { strong: 'El cerrojo es un permiso:', rest: time => `${time('leaseMs')} desde tu última petición.` },
          { strong: 'Escribe solo mientras dure.', rest: 'Si acabó, pide otro.' },
          {
            strong: time => `Trabajar lleva ${time('workMs')}.`,
            rest: time => `Empieza si quedan ${time('marginMs')}, o pide otro.`,
          },
          { strong: '¿No hay clientes?', rest: 'Devuelve el cerrojo: otros esperan.' },
          { strong: 'Una escritura puede llegar tarde.', rest: 'La para el número de tu permiso.' },
        ],
      },
    },
    lock: {
      name: 'Cerrojo',
      description: 'Guardas el cerrojo: un solo permiso cada vez, y el siguiente en cuanto puedas.',
      ruleCard: {
        title: 'Reglas del cerrojo',
        rules: [
          { strong: 'Un permiso dura', rest: time => `${time('leaseMs')} desde que lo das, o hasta que lo devuelvan.` },
          { strong: 'Mientras corre,', rest: 'pon a los demás en cola. Quien calla puede estar vivo.' },
          { strong: 'Cuando acaba,', rest: 'dáselo enseguida al primero de la cola.' },
          { strong: 'Cada permiso lleva un número más alto.', rest: 'El último está en el disco.' },
        ],
      },
    },
    file: {
      name: 'Archivo',
      description: 'Guardas el archivo: que no escriba quien ya perdió el cerrojo. Para eso tienes un solo número.',
      ruleCard: {
        title: 'Reglas del archivo',
        rules: [
          { strong: 'Cada permiso lleva un número,', rest: 'más alto que el anterior.' },
          { strong: 'Una lectura también lo muestra.', rest: 'Quien lee parte de lo que vio.' },
          { strong: 'Rechaza uno menor que el más alto.', rest: 'No necesitas reloj.' },
          { strong: 'Acepta los demás,', rest: 'y pronto: el permiso corre.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Deja que la red copie las cartas al archivo. Una copia no cambia nada, si llega a tiempo.',
      faultType: 'duplicate',
    },
    {
      atMs: 1_000,
      cue: 'Haz lentas algunas cartas al archivo. Llegarán cuando el cerrojo ya sea de otro.',
      faultType: 'latency',
    },
    {
      atMs: 20_000,
      cue: 'Pausa a quien tiene el cerrojo mientras trabaja. Que quien guarda el cerrojo cuente qué ve.',
      faultType: 'pause',
      question: 'Quien tiene el cerrojo calla. ¿Cuándo puede pasar al siguiente operario?',
      answers: ['Enseguida', 'Cuando acabe el permiso', 'Solo cuando lo devuelva'],
    },
    {
      atMs: 100_000,
      cue: 'Retrasa todo lo que envía al archivo quien tiene el cerrojo. Escribe a tiempo, y su escritura llega tarde.',
      faultType: 'latency',
      question: 'Miró su reloj y escribió a tiempo. ¿Quién puede parar la escritura tardía?',
      answers: ['Quien la envió', 'El cerrojo', 'El archivo'],
    },
  ],
  questions: [
    {
      question:
        'Los relojes difieren unos segundos y van al mismo ritmo. ¿Desde cuándo debe contar su permiso un operario?',
      facts: 'lease-kept',
      answers: ['Desde su petición', 'Desde que le llega el permiso', 'Desde la hora que dice el cerrojo'],
    },
    {
      question: 'Con un permiso de diez minutos, ¿sobraría el número de barrera?',
      facts: 'fencing-monotonic',
      answers: ['Sí, nadie duerme tanto', 'No, una escritura puede tardar más', 'Sí, si los relojes son exactos'],
    },
    {
      question:
        'El archivo respondió a una lectura con el número 8. Luego llega una escritura con el 7. ¿Por qué rechazarla?',
      facts: 'no-lost-update',
      answers: ['Su cuenta es muy baja', 'Quien tiene el 8 escribiría encima', 'El cerrojo se lo ha pedido al archivo'],
    },
    {
      question: 'El cerrojo se concede antes de tiempo, y el archivo comprueba cada número. ¿Qué sale mal?',
      facts: 'one-holder',
      answers: ['Se pierden sumas', 'Se rechaza trabajo y se repite', 'Nada en absoluto'],
    },
  ],
  glossary: {
    cerrojo: 'Quien lo tiene puede cambiar algo, y los demás deben esperar.',
    permiso:
      'Un cerrojo que se acaba solo tras un tiempo fijo. Así quien desaparece no bloquea a los demás para siempre.',
    'número de barrera':
      'Un número que sube con cada permiso. El almacén rechaza uno menor que el más alto que ha visto.',
    secuenciador: 'Así llama el servicio de cerrojos Chubby a su número de barrera.',
    'pausa de proceso': 'Un programa se detiene, por ejemplo para limpiar su memoria. No se da cuenta.',
    'actualización perdida': 'Dos leen el mismo valor y los dos escriben. La segunda escritura borra la primera.',
  },
}

const formatTime = (ms: Json | undefined): string => `los ${formatSecondsWithUnit(Number(ms), 'exact', ',')}`

const invariants: LeaseText['invariants'] = {
  'no-lost-update': {
    statement: 'Nunca se dice la misma cuenta a dos clientes.',
    prevention: 'El archivo rechaza todo número menor que el más alto que ha visto, en una lectura o en una escritura.',
    sentence: values =>
      `${values['first']} dijo a un cliente la cuenta ${values['count']} a ${formatTime(values['firstMs'])}. ${values['second']} dijo la misma a otro a ${formatTime(values['atMs'])}: se perdió una suma.`,
  },
  'fencing-monotonic': {
    statement: 'El archivo no acepta un número menor que el más alto que ha visto.',
    prevention:
      'Guarda el número más alto en el disco. Compara con él cada escritura, y rechaza lo que sea menor. No hace falta reloj, y un permiso más largo no lo sustituye.',
    sentence: values =>
      `${values['store']} aceptó una escritura con el número ${values['token']} a ${formatTime(values['atMs'])}. Había visto el número ${values['highest']} a ${formatTime(values['seenMs'])}.`,
  },
  'one-holder': {
    statement: 'Nunca hay dos operarios con permiso a la vez.',
    prevention: 'Concede el cerrojo solo cuando lo devuelvan o cuando acabe su permiso. El silencio no basta.',
    sentence: values =>
      `${values['lock']} dio el cerrojo a ${values['second']} a ${formatTime(values['secondMs'])}. El permiso de ${values['first']} duraba hasta ${formatTime(values['untilMs'])}.`,
  },
  'lease-kept': {
    statement: 'Ningún operario escribe tras el fin de su permiso.',
    prevention:
      'Cuenta desde tu petición: el cerrojo empieza después, así que paras antes. Pero hasta una escritura que sale a tiempo puede llegar tarde. Solo la para el número.',
    sentence: values =>
      `${values['node']} escribió con el número ${values['token']} a ${formatTime(values['atMs'])}. Ese permiso había acabado a ${formatTime(values['endsMs'])}.`,
  },
  'writes-apart': {
    statement: 'Ninguna escritura cae entre dos escrituras de otro permiso.',
    prevention: 'Cuando el archivo ha visto un número más alto, rechaza el menor para siempre.',
    sentence: values =>
      `${values['resource']} guardó escrituras con el número ${values['outerGrant']} a ${formatTime(values['firstMs'])} y a ${formatTime(values['againMs'])}. Entre ellas guardó una de ${values['inner']}, con el número ${values['innerGrant']}.`,
  },
}

const actionPhrases = {
  ask: 'pide un permiso nuevo',
  begin: 'empieza su trabajo',
  finish: 'ha acabado su trabajo',
  write: 'decide escribir',
  release: 'devuelve el cerrojo',
  repeat: 'no tiene respuesta y envía otra vez',
  decline: 'devuelve un permiso que no necesita',
  note: 'anota lo que dice el archivo',
  answer: 'dice «hecho»',
  lose: 'suelta el cerrojo, porque el archivo lo ha rechazado',
  grant: 'concede el cerrojo',
  queue: 'pone a un operario en la cola',
  next: 'da el cerrojo al primero de la cola',
  'grant-again': 'repite el permiso que dio',
  'take-back': 'recoge el cerrojo',
  show: 'responde a una lectura',
  accept: 'acepta una escritura',
  refuse: 'rechaza un número',
  'answer-again': 'responde a una escritura igual que antes',
}
const leaseStartPhrases = {
  ask: 'desde su petición',
  answer: 'desde que le llegó',
  lock: 'desde la hora que dice el cerrojo',
}
const timerPhrases: { readonly [name: string]: string } = {
  free: 've que no corre ningún permiso',
  idle: 'tiene un cliente y no tiene el cerrojo',
  ready: 'tiene el cerrojo y ningún trabajo entre manos',
  done: 'levanta la vista de su trabajo',
  over: 've que su permiso acabó',
  again: 'ha esperado bastante una respuesta',
}

function describeAction(action: Action): string {
  switch (action.kind) {
    case 'take':
      return `toma el cerrojo y cuenta ${leaseStartPhrases[action.start]}`
    case 'set-margin':
      return `desde ahora empieza solo si quedan ${formatSecondsWithUnit(action.marginMs)}`
    case 'set-lease':
      return `desde ahora da permisos de ${formatSecondsWithUnit(action.leaseMs)}`
    case 'set-slack':
      return `deja pasar números hasta ${action.slack} por debajo del más alto`
    default:
      return actionPhrases[action.kind]
  }
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'ask':
      return 'una petición del cerrojo'
    case 'wait':
      return `el puesto ${message.place} de la cola`
    case 'granted':
      return `el cerrojo, con el número ${message.token}`
    case 'free':
      return `la devolución del número ${message.token}`
    case 'read':
      return `una lectura con el número ${message.token}`
    case 'copy':
      return `la cuenta ${message.count}`
    case 'write':
      return `una escritura de ${message.count} con el número ${message.token}`
    case 'stored':
      return `el aviso de que ${message.count} está guardado`
    case 'too-old':
      return `el aviso de que el número ${message.token} es muy viejo`
  }
}

const facts: FactText<Lease> = {
  acted: (node, action) => `${node} ${describeAction(action)}.`,
  sent: (from, to, message) => `${from} envía a ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${describeMessage(message)}.`,
  timerFired: (node, timer) => (timerPhrases[timer] === undefined ? null : `${node} ${timerPhrases[timer]}.`),
}

const view: LeaseText['view'] = {
  yourRole: { worker: 'eres un operario', lock: 'guardas el cerrojo', file: 'guardas el archivo' },
  role: { worker: 'un operario', lock: 'el cerrojo', file: 'el archivo' },
  roleWithToken: {
    worker: token => `cree que tiene el cerrojo, número ${token}`,
    lock: token => `guarda el cerrojo, último número ${token}`,
    file: token => `guarda el archivo, número más alto ${token}`,
  },
  command: 'sumar 1',
  reply: count => `hecho, ${count}`,
  needsLock: 'Para esto necesitas el cerrojo.',
  awaitsNextBatch: 'Espera a tu próximo trabajo.',
  inBatch: count => `Tu escritura de ${count} lo incluye. Cuando se guarde, sale «hecho».`,
  yourLeaseExpires: 'tu permiso acaba',
  leaseExpires: node => `el permiso de ${node} acaba`,
  prompt: {
    noLock: 'Un cliente espera y no tienes el cerrojo.',
    rejected: token => `El archivo rechazó el número ${token}. Tu cliente aún espera.`,
    awaitingLock: 'Esperas el cerrojo.',
    awaitingFile: 'Esperas la respuesta del archivo.',
    working: 'Trabajas. Vigila tu permiso.',
    workDone: 'Trabajo listo.',
    clientsWaiting: clients =>
      clients === 0 ? 'No espera nadie.' : clients === 1 ? 'Espera un cliente.' : `Esperan ${clients} clientes.`,
    leaseValid: 'Según tu reloj, el permiso sigue.',
    leaseExpired: 'Según tu reloj, el permiso acabó.',
    holderExpired: node => `El permiso de ${node} acabó.`,
    released: node => `${node} devolvió el cerrojo.`,
    firstInQueue: node => `${node} va primero en la cola.`,
  },
  card: {
    acquire: from => `${from} pide el cerrojo`,
    lockStatus: (holder, waiting) =>
      `${holder === null ? 'No corre ningún permiso' : `Corre el permiso de ${holder}`}. ${waiting} en cola.`,
    wait: (from, place) => `${from} te pone en cola, puesto ${place}`,
    granted: (from, token) => `${from} te da el cerrojo, número ${token}`,
    leaseStartQuestion: '¿Desde cuándo cuentas tu permiso?',
    release: (from, token) => `${from} devuelve el número ${token}`,
    read: (from, token) => `${from} lee con el número ${token}`,
    write: (from, count, token) => `${from} escribe ${count} con el número ${token}`,
    highestToken: token => (token === 0 ? 'Aún no has visto ningún número.' : `Has visto el número ${token}.`),
    readReply: (from, count) => `${from}: el archivo dice ${count}`,
    stored: (from, count) => `${from} ha guardado tu ${count}`,
    staleToken: (from, token, fence) => `${from} rechaza el número ${token}: ha visto el ${fence}`,
  },
  grants: {
    title: 'Tus últimos permisos',
    head: ['Número', 'Para', 'El cerrojo'],
    empty: 'Aún ninguno. Cada permiso lleva un número.',
  },
  lockFree: 'estaba libre',
  lockHeldBy: node => `era de ${node}`,
  writes: {
    title: 'Las últimas escrituras',
    head: ['Escritura', 'Número', 'Qué hiciste'],
    empty: 'Aún ninguna. Cada escritura trae el número de su permiso.',
  },
  accepted: 'aceptada',
  rejected: 'rechazada',
}

const drawing: LeaseText['drawing'] = {
  remaining: 'quedan',
  overdue: 'tras el fin',
  noLease: 'sin permiso',
  free: 'libre',
  sinceAcquire: 'gastado, desde tu última petición',
  sinceGrant: 'gastado, desde que lo diste',
  paused: 'no estabas',
  remainingByYourClock: 'lo que queda, según tu reloj',
  sinceExpiry: 'tras el fin',
  lockStartedLater: lock => `gastado para ${lock}: algo menos`,
  holderStartedEarlier: holder => `a ${holder} le queda menos: empezó antes`,
  holdsLease: 'Crees: el cerrojo es tuyo',
  holdsExpiredLease: 'Recuerdas: el cerrojo es tuyo',
  tokenAndCount: (token, count) => (count === null ? `Número ${token}` : `Número ${token} · el archivo decía ${count}`),
  reading: 'Tu lectura va de camino',
  ready: 'No tienes trabajo entre manos',
  working: (count, time) => `Preparas el ${count}: faltan ${time}`,
  finished: count => `Tu trabajo: ${count}, sin escribir`,
  writing: count => `Escribiste ${count}. Aún sin respuesta`,
  noLock: 'No tienes el cerrojo',
  acquiring: lock => `Pediste el cerrojo a ${lock}`,
  noReply: 'Aún sin respuesta',
  queuePosition: place => `Te dio el puesto ${place} de la cola`,
  retryInterval: time => `Vuelves a pedirlo cada ${time}`,
  youReleased: token => `Devolviste el número ${token}`,
  tokenRejected: (token, fence) => `El archivo rechazó tu ${token}: vio el ${fence}`,
  neverGranted: 'Nadie ha tenido el cerrojo',
  heldBy: node => `${node} tiene el cerrojo`,
  releasedBy: node => `${node} lo devolvió`,
  neverReleased: node => `${node} no lo devolvió`,
  latestToken: token => `Número ${token}`,
  queue: 'En cola:',
  emptyQueue: 'No hay nadie en cola',
  highestToken: token => `El número más alto que has visto: ${token}`,
  fileCount: count => `El archivo dice ${count}`,
  readBy: node => `${node} lee`,
  rejected: 'rechazada',
  undecided: 'por decidir',
}

const buttons: LeaseText['buttons'] = {
  to: node => `a ${node}`,
  token: token => `número ${token}`,
  acquire: 'Pedir el cerrojo',
  reacquire: lock => `Pedir otra vez a ${lock}`,
  newLease: 'un permiso nuevo',
  take: 'Tomar el permiso',
  readsFile: 'lee el archivo',
  leaseStarts: {
    ask: { label: 'Tu petición', consequence: 'cuando salió' },
    answer: { label: 'Esta carta', consequence: 'cuando llegó' },
    lock: { label: 'Su reloj', consequence: 'lo que dice' },
  },
  decline: 'No aceptarlo',
  noteCount: 'Anotarlo',
  fileCount: count => `el archivo: ${count}`,
  countChange: (from, to) => `de ${from} a ${to}`,
  begin: 'Trabajar',
  batchSize: (clients, time) => `suma ${clients}, tarda ${time}`,
  finish: 'Acabar el trabajo',
  write: count => `Escribir ${count}`,
  toFile: (file, token) => `a ${file}, número ${token}`,
  reply: 'Decir: hecho',
  toClients: 'a tus clientes',
  release: 'Devolverlo',
  releaseEffect: (count, lock) => (count === null ? `libera el cerrojo en ${lock}` : `descarta el ${count}`),
  giveUp: 'Soltar el cerrojo',
  retry: 'Enviar otra vez',
  margin: 'Empezar solo si queda',
  marginTradeoff: 'más: devuelves permisos sin usar',
  grant: 'Concederlo',
  enqueue: 'A la cola',
  position: place => `puesto ${place}`,
  grantTo: node => `Dárselo a ${node}`,
  resend: 'Repetirlo',
  acceptRelease: 'Recogerlo',
  freesLock: 'el cerrojo queda libre',
  leaseDuration: 'Duración de un permiso',
  leaseTradeoff: 'más: todos esperan a quien duerme',
  serveRead: 'Mostrarlo',
  accept: 'Aceptar',
  reject: 'Rechazar',
  staleToken: node => `a ${node}: muy viejo`,
  slack: 'Números viejos que aún pasan',
  slackTradeoff: 'más: entra quien ya no tiene permiso',
}

const debrief: LeaseText['debrief'] = {
  bets: {
    holderRunning: node => `${node} tiene el cerrojo. ¿Está despierto ahora?`,
    newerToken: token => `¿Ha dado el cerrojo un número mayor que ${token}?`,
    lockHeld: '¿Corre ahora un permiso, según el reloj del cerrojo?',
    holderCount: '¿Cuántos operarios creen ahora que el cerrojo es suyo?',
    holderCounts: ['Ninguno', 'Uno', 'Más'],
    noYes: ['No', 'Sí'],
  },
  decision: {
    beforeExpiry: time => `${time} antes del fin de tu permiso`,
    afterExpiry: time => `${time} después del fin de tu permiso`,
    write: when => `Escribiste ${when}.`,
    discard: when => `Descartaste tu trabajo ${when}.`,
    begin: time => `Empezaste a trabajar cuando quedaban ${time}.`,
    leaseStart: {
      ask: 'Contaste tu permiso desde tu petición.',
      answer: 'Contaste tu permiso desde que te llegó.',
      lock: 'Leíste la hora del cerrojo en tu propio reloj.',
    },
    grant: holder =>
      holder === null
        ? 'No corría ningún permiso y diste el cerrojo.'
        : `Diste el cerrojo durante el permiso de ${holder}.`,
    enqueue: 'Pusiste a un operario en la cola.',
    accept: (token, fence) => `Habías visto el número ${fence} y aceptaste el ${token}.`,
    refuse: (token, fence) => `Habías visto el número ${fence} y rechazaste el ${token}.`,
    margin: time => `Elegiste empezar solo si quedaban ${time}.`,
    lease: time => `Pusiste permisos de ${time}.`,
    slack: tokens => `Dejaste pasar números hasta ${tokens} por debajo.`,
  },
  actual: {
    holder: node => (node === null ? 'No corría ningún permiso.' : `${node} tenía el cerrojo.`),
    stillHolder: 'El cerrojo aún era tuyo.',
    fence: token => `El archivo había visto el número ${token}.`,
    fenced: token => `El número ${token} llegó al archivo antes que tú.`,
    latestToken: token => `Su último número era el ${token}.`,
    leaseStartedAtLock: 'El cerrojo ya contaba antes de que lo supieras, con otro reloj.',
    usingLease: node => `${node} estaba usando su permiso.`,
    unawareOfExpiry: node => `${node} aún creía tener el cerrojo, pero su permiso había acabado.`,
    holderCount: count =>
      count === 0 ? 'Ningún operario creía tener permiso.' : count === 1 ? 'Lo creía uno.' : `Lo creían ${count}.`,
    state: {
      ok: node => `${node} estaba despierto.`,
      paused: node => `${node} dormía.`,
      crashed: node => `${node} se había caído.`,
    },
    noLease: 'No tenía permiso.',
    heldToken: token => `Confiaba en el número ${token}.`,
  },
  headlines: {
    lateWrite: {
      'too-old': time => [`Escribiste ${time} tarde.`, 'El número del archivo te paró.'],
      stored: time => [`Escribiste ${time} tarde.`, 'Nada te paró.'],
    },
    delayedWrite: ['Escribiste a tiempo, y llegó tarde.', 'Solo la paró el número.'],
    delayedDuplicate: ['Escribiste a tiempo, y una copia llegó tarde.', 'Solo la paró el número.'],
    otherHolder: holder => ['Creías que el cerrojo era tuyo.', `Lo tenía ${holder}.`],
    fenced: (token, fence) => [`Llegaste con el número ${token}.`, `El ${fence} llegó antes.`],
    earlyGrant: (node, holder, time) => [`Diste el cerrojo a ${node}.`, `A ${holder} le quedaban ${time}.`],
    twoHolders: (holder, other) => [`Para ti el cerrojo era de ${holder}.`, `${other} también creía tenerlo.`],
    holderPaused: holder => [`Guardabas el cerrojo para ${holder}.`, `${holder} dormía.`],
    staleAccepted: (token, fence) => [`Aceptaste el número ${token}.`, `Habías visto el ${fence}.`],
    wronglyRejected: node => [`Rechazaste a ${node}.`, 'No había un número más alto.'],
    staleRejected: (node, token) => [`${node} escribió con el número ${token}.`, 'Tu único número lo paró.'],
  },
  captions: {
    wouldOverwrite: count => `Un trabajo más nuevo dejó la cuenta en ${count}. La escritura vieja lo habría borrado.`,
    wouldBeOverwritten: token =>
      `Quien tenía el número ${token} ya había leído el archivo. Habría pisado la escritura vieja.`,
    notFenced: 'El archivo no había visto un número más nuevo. No tiene reloj: solo un número para una escritura.',
    staleAccepted: 'El archivo había visto un número más nuevo, y aun así aceptó tu escritura.',
    countFell: (from, to) => `La cuenta bajó de ${from} a ${to}: se borró trabajo más nuevo.`,
    countHeld: 'Esta vez la cuenta no bajó. Tras una escritura más nueva, habría bajado.',
  },
  botLog: {
    acquired: 'El cerrojo es mío.',
    leaseStart: {
      ask: 'Cuento desde que lo pedí.',
      answer: 'Cuento desde que me llegó.',
      lock: 'Cuento desde la hora de su carta.',
    },
    remaining: time => `A mi permiso le quedan ${time}.`,
    expired: time => `Mi permiso acabó hace ${time}.`,
    lockFree: 'No corre ningún permiso.',
    lockHeld: (node, time) => `Al permiso de ${node} le quedan ${time}.`,
    tokenArrives: (token, fence) => `Llega el número ${token}, y he visto el ${fence}.`,
    actions: {
      ask: 'Pido el cerrojo.',
      begin: 'Empiezo.',
      write: 'Escribo.',
      release: 'Lo devuelvo.',
      grant: 'Concedo el cerrojo.',
      next: 'Doy el cerrojo al primero de la cola.',
      queue: 'Pongo al operario en la cola.',
      accept: 'Acepto.',
      refuse: 'Rechazo.',
    },
  },
}

export const spanish: LeaseText = {
  title: '¿Sigue siendo mío el cerrojo?',
  lesson,
  view,
  drawing,
  buttons,
  refusals: {
    'not-now': () => 'Ese ya no es tu siguiente paso.',
    'old-letter': () => 'Esta carta ya no te pide nada.',
    'not-first': () => 'Ese nodo ya no es el primero de la cola.',
    'other-role': () => 'Eso no es parte de tu papel.',
  },
  misconceptions: {
    'no-fence': 'Quien escribe tiene el cerrojo. ¿Para qué va a comprobarlo el archivo?',
    'fence-writes-only': 'Solo las escrituras cambian el archivo, así que solo cuentan sus números.',
    'check-then-act': 'Miré mi permiso antes de empezar. Con eso basta.',
    'counts-from-the-answer': 'Mi permiso empieza cuando me llega.',
    'other-clock': 'El cerrojo dice cuándo empezó mi permiso. Leo esa hora en mi reloj.',
    'early-regrant': 'Quien lo tiene calla, así que ha caído y el cerrojo está libre.',
  },
  rules: {
    ask: 'Cuando espere un cliente, pide el cerrojo.',
    take: 'Cuenta tu permiso desde tu última petición, y lee el archivo.',
    decline: 'Devuelve un permiso que no necesitas.',
    note: 'Anota lo que dice el archivo. Si tiene tu escritura sin respuesta, di «hecho».',
    'begin-first': time => `Tras leer, empieza si quedan ${time('marginMs')} de permiso.`,
    begin: time => `Si esperan más clientes y quedan ${time('marginMs')}, empieza otra vez.`,
    finish: time => `Tras ${time('workMs')} tu trabajo está listo.`,
    write: 'Escribe solo mientras dure tu permiso.',
    answer: 'Cuando el archivo haya guardado tu escritura, di «hecho».',
    lose: 'Si el archivo rechaza tu número, suelta el cerrojo y tu trabajo.',
    renew: 'Si el permiso acabó o queda poco, descarta tu trabajo y pide otro.',
    release: 'Cuando no espere ningún cliente, devuelve el cerrojo.',
    repeat: time => `Tras ${time('retryMs')} sin respuesta, envíalo otra vez.`,
    'grant-again': 'La misma petición recibe el mismo número.',
    'take-back': 'Cuando te devuelven el cerrojo, queda libre.',
    'hand-on': 'Cuando te devuelvan el cerrojo, dáselo al primero de la cola.',
    grant: 'Si no corre ningún permiso y no hay cola, concede el cerrojo.',
    queue: 'Mientras corra un permiso o haya cola, pon al operario en la cola.',
    next: 'Cuando el permiso se devuelva o acabe, da el cerrojo al primero de la cola.',
    show: 'Responde a una lectura, y guarda su número si es el más alto.',
    'refuse-read': 'Rechaza una lectura con un número menor que el más alto.',
    'answer-again': 'Una carta repetida recibe la misma respuesta, y no cambia nada.',
    accept: 'Acepta una escritura si no has visto un número más alto.',
    refuse: 'Rechaza una escritura con un número menor que el más alto.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    'add-time': 'Tiempo por suma',
    unused: 'Permisos sin escritura',
    'let-in': 'Escrituras viejas aceptadas',
    recovery: 'Tiempo de recuperación',
  },
}
