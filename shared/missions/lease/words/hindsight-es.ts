import type { DebriefWords } from './hindsight-en.ts'

export const debrief: DebriefWords = {
  bets: {
    awake: node => `${node} tiene el cerrojo. ¿Está despierto ahora?`,
    newer: token => `¿Ha dado el cerrojo un número mayor que ${token}?`,
    taken: '¿Corre ahora un permiso, según el reloj del cerrojo?',
    believers: '¿Cuántos operarios creen ahora que el cerrojo es suyo?',
    howMany: ['Ninguno', 'Uno', 'Más'],
    noYes: ['No', 'Sí'],
  },
  did: {
    before: time => `${time} antes del fin de tu permiso`,
    after: time => `${time} después del fin de tu permiso`,
    write: when => `Escribiste ${when}.`,
    drop: when => `Descartaste tu trabajo ${when}.`,
    begin: time => `Empezaste a trabajar cuando quedaban ${time}.`,
    counted: {
      ask: 'Contaste tu permiso desde tu petición.',
      answer: 'Contaste tu permiso desde que te llegó.',
      lock: 'Leíste la hora del cerrojo en tu propio reloj.',
    },
    grant: holder =>
      holder === null
        ? 'No corría ningún permiso y diste el cerrojo.'
        : `Diste el cerrojo durante el permiso de ${holder}.`,
    queue: 'Pusiste a un operario en la cola.',
    accept: (token, fence) => `Habías visto el número ${fence} y aceptaste el ${token}.`,
    refuse: (token, fence) => `Habías visto el número ${fence} y rechazaste el ${token}.`,
    margin: time => `Elegiste empezar solo si quedaban ${time}.`,
    lease: time => `Pusiste permisos de ${time}.`,
    slack: tokens => `Dejaste pasar números hasta ${tokens} por debajo.`,
  },
  was: {
    holder: node => (node === null ? 'No corría ningún permiso.' : `${node} tenía el cerrojo.`),
    stillYours: 'El cerrojo aún era tuyo.',
    fence: token => `El archivo había visto el número ${token}.`,
    overtaken: token => `El número ${token} llegó al archivo antes que tú.`,
    latestToken: token => `Su último número era el ${token}.`,
    lockCountedFirst: 'El cerrojo ya contaba antes de que lo supieras, con otro reloj.',
    hadLease: node => `${node} estaba usando su permiso.`,
    stillBelieved: node => `${node} aún creía tener el cerrojo, pero su permiso había acabado.`,
    believers: count =>
      count === 0 ? 'Ningún operario creía tener permiso.' : count === 1 ? 'Lo creía uno.' : `Lo creían ${count}.`,
    state: {
      ok: node => `${node} estaba despierto.`,
      paused: node => `${node} dormía.`,
      crashed: node => `${node} se había caído.`,
    },
    noLease: 'No tenía permiso.',
    sureWith: token => `Confiaba en el número ${token}.`,
  },
  headlines: {
    late: {
      'too-old': time => [`Escribiste ${time} tarde.`, 'El número del archivo te paró.'],
      stored: time => [`Escribiste ${time} tarde.`, 'Nada te paró.'],
    },
    slow: ['Escribiste a tiempo, y llegó tarde.', 'Solo la paró el número.'],
    slowCopy: ['Escribiste a tiempo, y una copia llegó tarde.', 'Solo la paró el número.'],
    notYours: holder => ['Creías que el cerrojo era tuyo.', `Lo tenía ${holder}.`],
    overtaken: (token, fence) => [`Llegaste con el número ${token}.`, `El ${fence} llegó antes.`],
    early: (node, holder, time) => [`Diste el cerrojo a ${node}.`, `A ${holder} le quedaban ${time}.`],
    twoBelieve: (holder, other) => [`Para ti el cerrojo era de ${holder}.`, `${other} también creía tenerlo.`],
    asleep: holder => [`Guardabas el cerrojo para ${holder}.`, `${holder} dormía.`],
    letIn: (token, fence) => [`Aceptaste el número ${token}.`, `Habías visto el ${fence}.`],
    shutOut: node => [`Rechazaste a ${node}.`, 'No había un número más alto.'],
    stopped: (node, token) => [`${node} escribió con el número ${token}.`, 'Tu único número lo paró.'],
  },
  captions: {
    wouldErase: count => `Un trabajo más nuevo dejó la cuenta en ${count}. La escritura vieja lo habría borrado.`,
    wouldBeErased: token =>
      `Quien tenía el número ${token} ya había leído el archivo. Habría pisado la escritura vieja.`,
    lucky: 'El archivo no había visto un número más nuevo. No tiene reloj: solo un número para una escritura.',
    letIn: 'El archivo había visto un número más nuevo, y aun así aceptó tu escritura.',
    fell: (from, to) => `La cuenta bajó de ${from} a ${to}: se borró trabajo más nuevo.`,
    didNotFall: 'Esta vez la cuenta no bajó. Tras una escritura más nueva, habría bajado.',
  },
  botLog: {
    mine: 'El cerrojo es mío.',
    counts: {
      ask: 'Cuento desde que lo pedí.',
      answer: 'Cuento desde que me llegó.',
      lock: 'Cuento desde la hora de su carta.',
    },
    left: time => `A mi permiso le quedan ${time}.`,
    over: time => `Mi permiso acabó hace ${time}.`,
    free: 'No corre ningún permiso.',
    held: (node, time) => `Al permiso de ${node} le quedan ${time}.`,
    comes: (token, fence) => `Llega el número ${token}, y he visto el ${fence}.`,
    does: {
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
