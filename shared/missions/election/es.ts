// The mission's text in Spanish.

import { parseNames } from '../../invariants/common/format.ts'
import { votingInvariantsInSpanish } from '../kit/invariants-es.ts'
import { formatClock, formatList, formatProgress, formatSeconds } from '../../i18n/format.ts'
import type { DebriefText, ElectionText } from './en.ts'
import { spanish as play } from './play/es.ts'

const invariants: ElectionText['invariants'] = {
  ...votingInvariantsInSpanish,
  'term-monotonic': {
    name: 'Mandatos monótonos',
    statement: 'El mandato que un nodo envía en sus mensajes nunca disminuye.',
    prevention: 'Persiste un mandato nuevo antes de enviarlo en un mensaje.',
    sentence: values =>
      `${values['node']} envió el mandato ${values['highestTerm']} y después volvió al mandato ${values['term']}.`,
  },
  'quorum-to-lead': {
    name: 'Mayoría para liderar',
    statement: 'Para ser líder de un mandato hacen falta los votos de más de la mitad de todos los nodos.',
    prevention:
      'Cuenta los votos de este mandato, el tuyo incluido, y pasa a ser líder solo con más de la mitad de todos los nodos.',
    sentence: values =>
      `${values['node']} fue líder del mandato ${values['term']} con ${values['count']} de ${values['nodes']} votos: ${values['count'] === 1 ? 'solo el suyo' : formatList(parseNames(values['voters']), 'y')}. Hacen falta ${values['majority']}.`,
  },
  'steps-down': {
    name: 'El líder antiguo renuncia',
    statement: 'Un líder que ve un mandato mayor, salvo en un RequestVote, renuncia en un plazo de 10 s.',
    prevention: 'Si ves un mandato mayor, adóptalo y pasa a ser seguidor.',
    sentence: values =>
      `${values['node']} había recibido de ${values['from']} el mandato ${values['higherTerm']}, pero 10 s después seguía siendo líder del mandato ${values['term']}.`,
  },
  'no-stale-serve': {
    name: 'Sin líder obsoleto',
    statement: 'Ningún líder atiende una petición después de que el líder de un mandato posterior haya atendido otra.',
    prevention:
      'Atiende peticiones solo mientras tengas una concesión: una mayoría ha confirmado un latido que enviaste en los últimos 14 s (28 s en L0).',
    sentence: values =>
      `Un cliente fue atendido por ${values['node']}, líder obsoleto del mandato ${values['term']}, después de que ${values['leader']} atendiera una petición en el mandato ${values['laterTerm']}.`,
  },
  'leader-returns': {
    name: 'Líder eventual',
    statement: 'En los 240 s tras reparar el último fallo, algún líder tiene una concesión.',
    prevention: 'Inicia una elección cuando venza tu tiempo de espera, y elige cada vez uno nuevo al azar.',
    sentence: values =>
      `Desde el minuto ${formatClock(Number(values['sinceMs']), 'm:ss')} no hubo fallos, pero ningún líder tuvo una concesión en los 240 s siguientes.`,
  },
}

const facts: ElectionText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'start-election':
        return `${node} inicia una elección.`
      case 'resend-request-vote':
        return `${node} reenvía RequestVote.`
      case 'become-leader':
        return `${node} pasa a ser líder.`
      case 'heartbeat':
        return `${node} envía su latido.`
      case 'step-down':
        return `${node} renuncia y pasa a ser seguidor.`
      case 'set-timeout':
        return `${node} fija su tiempo de espera en ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'set-random-timeout':
        return `${node} elige un tiempo de espera al azar: ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'grant-vote':
        return `${node} concede su voto.`
      case 'deny-vote':
        return `${node} niega su voto.`
      case 'count-vote':
        return `${node} cuenta el voto.`
      case 'ack-heartbeat':
        return `${node} confirma el latido.`
      case 'record-ack':
        return `${node} registra la confirmación.`
      case 'adopt-term':
        return `${node} adopta el mandato mayor.`
      case 'serve':
        return `${node} atiende la petición.`
      case 'redirect':
        return `${node} redirige al cliente a ${action.to}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'request-vote':
        return `${from} envía a ${to} un RequestVote para el mandato ${message.term}.`
      case 'vote':
        return message.granted
          ? `${from} vota por ${to} en el mandato ${message.term}.`
          : `${from} niega su voto a ${to} en el mandato ${message.term}.`
      case 'heartbeat':
        return `${from} envía a ${to} un latido del mandato ${message.term}.`
      case 'heartbeat-ack':
        return `${from}, en el mandato ${message.term}, confirma el latido de ${to}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'request-vote':
        return `${to} recibe el RequestVote de ${from} para el mandato ${message.term}.`
      case 'vote':
        return message.granted
          ? `El voto de ${from} para el mandato ${message.term} llega a ${to}.`
          : `La negativa de ${from} llega a ${to}. ${from} está en el mandato ${message.term}.`
      case 'heartbeat':
        return `${to} recibe de ${from} un latido del mandato ${message.term}.`
      case 'heartbeat-ack':
        return `${to} recibe la confirmación de ${from}. ${from} está en el mandato ${message.term}.`
    }
  },
  timerFired(node, timer) {
    switch (timer) {
      case 'heartbeat':
        return `A ${node} le toca enviar un latido.`
      case 'vote-retry':
        return `A ${node} le toca pedir votos otra vez.`
      case 'election':
        return `Vence el tiempo de espera de ${node}.`
      default:
        return null
    }
  },
}

const seconds = (ms: number): string => `${formatSeconds(ms, 'short', ',')} s`

const wrongMove: ElectionText['wrongMove'] = (node, kind, mistake) => {
  switch (mistake.code) {
    case 'not-persisted':
      return `${node} ${kind === 'adopt-term' ? 'adoptó' : 'votó en'} el mandato ${mistake.term} sin escribirlo en disco.`
    case 'early-vote':
      return `${node} ${kind === 'start-election' ? 'inició una elección' : `votó por ${mistake.candidate}`} solo ${seconds(mistake.waitedMs)} después de ${mistake.after === 'restart' ? 'reiniciarse' : 'un latido'}, pero debía esperar ${seconds(mistake.delayMs)} a que caducara la concesión del líder.`
    case 'second-vote':
      return `${node} votó por ${mistake.candidate} en el mandato ${mistake.term}, aunque ya había votado por ${mistake.firstChoice === node ? 'sí mismo' : mistake.firstChoice}.`
    case 'old-term':
      return `${node} votó por ${mistake.candidate} en el mandato ${mistake.term}, aunque ya estaba en el mandato ${mistake.currentTerm}.`
    case 'invalid-vote':
      return `${node} contó una respuesta de ${mistake.voter} que no le concedía el voto en el mandato ${mistake.term}.`
    case 'no-majority':
      return `${node} pasó a ser líder del mandato ${mistake.term} con ${mistake.votes} de los ${mistake.majority} votos que necesitaba.`
    case 'not-leader':
      return `${node} ${kind === 'serve' ? 'atendió una petición' : 'envió un latido'} en el mandato ${mistake.term}, aunque no era el líder.`
    case 'no-lease':
      return `${node} atendió una petición en el mandato ${mistake.term}, ${mistake.expiredForMs === null ? 'antes de que una mayoría confirmara un latido' : `${seconds(mistake.expiredForMs)} después de que caducara su concesión`}.`
  }
}

const debrief: DebriefText = {
  bets: {
    noYes: ['No', 'Sí'],
    nextLeader: leader => `Sigues a ${leader}. ¿Quién liderará una mayoría dentro de 30 s?`,
    nextLeaderAnswers: ['El mismo nodo', 'Otro nodo', 'Nadie'],
    anyLeader: 'No oyes a ningún líder. ¿Cree algún nodo que es el líder?',
    willWin: 'Eres candidato. ¿Serás líder dentro de 15 s?',
    otherLeader: 'Eres el líder. ¿Cree otro nodo que lo es?',
    higherTerm: term => `Estás en el mandato ${term}. ¿Hay algún nodo en uno mayor?`,
  },
  actual: {
    leaderOfTerm: (node, term) => `${node} lideraba el mandato ${term}.`,
    leaderWithoutMajority: node => `${node} aún lideraba, pero sin alcanzar una mayoría.`,
    noLeader: 'No había líder.',
    noOtherLeader: 'No había otro líder.',
    highestTerm: term => `El mandato mayor era el ${term}.`,
  },
  botLog: {
    becomeLeader: (votes, nodes) => `${votes} de ${nodes} nodos votaron por mí. Soy el líder.`,
    vote: (node, term, isDurable) =>
      `Voto por ${node} en el mandato ${term}. Lo guardo en ${isDurable ? 'disco' : 'memoria'}.`,
    voteAgain: (node, term, firstChoice) =>
      `Voté por ${firstChoice} en el mandato ${term}. Ahora voto también por ${node}.`,
    serve: hasLease => `${hasLease ? 'Tengo' : 'No tengo'} concesión. Atiendo una petición.`,
    redirect: node => `No soy el líder. Redirijo a un cliente a ${node}.`,
    ignoreHigherTerm: (higherTerm, term) => `Oí hablar del mandato ${higherTerm}. Lidero el mandato ${term}.`,
  },
}

export const spanish: ElectionText = {
  title: '¿Quién manda?',
  lesson: {
    brief:
      'Solo un nodo, el líder, puede atender a los clientes. Gana una mayoría de votos para liderar un mandato. Después solo puedes atender mientras una mayoría responda a tus latidos: esa es tu concesión. Si el líder calla, elegid otro.',
    ruleCard: {
      title: 'Reglas de la elección',
      rules: [
        {
          strong: 'Vota una vez por mandato,',
          rest: time =>
            `y persístelo antes. No votes ni te presentes hasta ${time('voteDelayMs')} tras un latido o un reinicio.`,
        },
        { strong: 'El mandato mayor gana.', rest: 'Adóptalo y pasa a ser seguidor. No votes en mandatos anteriores.' },
        { strong: 'Lidera solo con mayoría', rest: 'de votos de tu mandato, contando el tuyo.' },
        {
          strong: 'Atiende solo con concesión:',
          rest: time =>
            `una mayoría, contigo, confirmó un latido que enviaste en los últimos ${time('leaseMs')}. Si no, espera o redirige.`,
        },
        { strong: 'Un nodo que calla', rest: 'puede estar caído, lento o aislado. No puedes distinguirlo.' },
      ],
    },
    runbook: [
      { atMs: 0, cue: 'Aún no hay líder. El primer nodo que agota su tiempo de espera inicia una elección.' },
      {
        atMs: 40_000,
        cue: 'Crea una partición que deje al líder en minoría.',
        faultType: 'partition',
        question: 'El líder ya no alcanza a una mayoría. ¿Qué hace que deje de atender peticiones?',
        answers: ['Nada', 'Su concesión caduca', 'Se lo dice un cliente', 'Ve un mandato mayor'],
      },
      {
        atMs: 110_000,
        cue: 'Repara la partición para que el líder anterior conozca el mandato nuevo.',
        question: '¿Qué mensaje le mostró primero el mandato nuevo?',
        answers: ['Un latido', 'Un mensaje RequestVote', 'Un voto', 'Una confirmación'],
      },
      {
        atMs: 145_000,
        cue: 'Corta la energía a todos los nodos. ¿Qué sabe todavía cada uno tras reiniciarse?',
        faultType: 'power-cut',
      },
      {
        atMs: 215_000,
        cue: 'Pausa al líder 30 segundos.',
        faultType: 'pause',
        question: 'Al reanudarse creerá que sigue siendo el líder. ¿Qué le impide atender peticiones?',
        answers: ['Nada', 'Su concesión, según su propio reloj', 'Los demás nodos', 'El cliente'],
      },
      { atMs: 245_000, cue: 'Repara todos los fallos y mide cuánto tardan los nodos en acordar un líder.' },
    ],
    questions: [
      {
        question: '¿Qué hizo por primera vez que dos nodos se creyeran líderes? ¿Qué sabía cada uno?',
        facts: 'two-believe',
        answers: ['Una partición', 'Una pausa', 'Otra cosa', 'Nunca ocurrió'],
      },
      {
        question: '¿Qué voto eligió al primer líder? ¿Pudo otro nodo ganar ese mandato?',
        facts: 'one-vote',
        answers: ['Sí, tenía un rival', 'No, era el único candidato', 'No se eligió a ningún líder'],
      },
      {
        question:
          '¿Cuánto tiempo no hubo líder tras empezar la partición? ¿Qué habría costado un tiempo de espera más corto?',
        facts: 'leaderless',
        answers: ['Elecciones innecesarias', 'Dos líderes en un mandato', 'Dos votos en un mandato', 'Nada'],
      },
      {
        question: '¿Atendió alguna petición un líder obsoleto? ¿Qué regla lo habría impedido?',
        facts: 'no-stale-serve',
        answers: [
          'No, ninguna',
          'Sí: atender solo con concesión',
          'Sí: un voto por mandato',
          'Sí: persistir el mandato',
        ],
      },
    ],
    glossary: {
      mandato: 'Un periodo numerado con un líder como máximo (term). Cada elección inicia uno nuevo.',
      líder: 'El nodo que ganó la elección de un mandato. Solo un líder puede atender peticiones.',
      seguidor: 'Un nodo que confirma latidos, vota y redirige a los clientes al líder.',
      candidato: 'Un nodo que ha iniciado una elección y está pidiendo votos.',
      RequestVote: 'El mensaje con el que un candidato pide a otro nodo su voto en un mandato.',
      voto: 'El apoyo de un nodo a un candidato. Cada nodo tiene un voto por mandato.',
      persistir: 'Escribir en disco para que los datos sobrevivan a una caída o a un corte de energía.',
      mayoría:
        'Más de la mitad de todos los nodos, incluidos los inalcanzables. Dos mayorías siempre comparten un nodo.',
      quórum: 'El número de nodos que necesita una decisión. En esta misión, una mayoría.',
      latido: 'Un mensaje que el líder envía periódicamente para mostrar que sigue vivo y renovar su concesión.',
      concesión:
        'El derecho a atender peticiones durante un tiempo limitado (lease). Caduca si una mayoría deja de confirmar los latidos.',
      'tiempo de espera': 'Cuánto espera un nodo un latido antes de iniciar una elección.',
      'exclusión mutua':
        'La garantía para los clientes: cuando un líder nuevo ha atendido una petición, ningún líder anterior atiende otra.',
      'voto dividido': 'Una elección con varios candidatos en la que ninguno obtiene la mayoría.',
      'líder obsoleto': 'Un nodo que sigue actuando como líder cuando ya se ha elegido a otro en un mandato posterior.',
      partición: 'Un fallo de red que divide los nodos en grupos que no pueden comunicarse.',
    },
  },
  view: {
    role: { follower: 'Seguidor', candidate: 'Candidato', leader: 'Líder' },
    leaderIn: term => `líder, mandato ${term}`,
    candidateIn: term => `candidato, mandato ${term}`,
    inTerm: term => `en el mandato ${term}`,
    followerIn: term => `sigue, mandato ${term}`,
    follower: 'sigue',
    votedForBadge: node => `votó por ${node}`,
    statePanel: {
      role: 'Rol',
      term: 'Mandato',
      votedFor: 'Votó por',
      lease: 'Concesión',
      votes: 'Votos',
      timeout: 'Espera',
    },
    nobody: 'nadie',
    none: 'ninguna',
    timeLeft: time => `quedan ${time}`,
    voteCount: (votes, majority) => formatProgress(votes, majority, 'de'),
    voteRequested: (node, term) => `${node} pide tu voto en el mandato ${term}`,
    voteGranted: (node, term) => `${node} vota por ti en el mandato ${term}`,
    voteDenied: node => `${node} te niega su voto`,
    heartbeat: (node, term) => `${node} dice que lidera el mandato ${term}`,
    heartbeatAcked: (node, seq) => `${node} oyó tu latido ${seq}`,
    request: id => `petición ${id}`,
    served: (id, term) => `petición ${id} atendida en el mandato ${term}`,
  },
  buttons: {
    startElection: 'Presentarse',
    warnAlreadyWon: 'Ya tienes bastantes votos. Pulsa otra vez para perderlos.',
    warnJustRestarted:
      'Acabas de reiniciarte: puede haber una concesión vigente. Pulsa otra vez para presentarte igualmente.',
    warnLeaderAlive: 'Oíste a un líder hace poco. Pulsa otra vez para presentarte igualmente.',
    requestAgain: 'Pedir otra vez',
    lead: 'Liderar',
    warnNoMajority: (votes, majority) =>
      `Tienes ${votes} de ${majority} votos. Pulsa otra vez para liderar igualmente.`,
    heartbeat: 'Enviar latido',
    stepDown: 'Renunciar',
    changeTimeout: 'Cambiar espera',
    drawTimeout: 'Sortear espera',
    timeoutField: 'Tiempo de espera',
    grant: 'Conceder',
    warnOldTerm: term => `El mandato ${term} ha acabado. Pulsa otra vez para votar en él igualmente.`,
    warnSecondVote: (node, term) => `Votaste por ${node} en el mandato ${term}. Pulsa otra vez para votar dos veces.`,
    warnEarlyVote: 'Puede haber una concesión vigente. Pulsa otra vez para votar igualmente.',
    deny: 'Negar',
    count: 'Contar',
    acknowledge: 'Confirmar',
    note: 'Apuntar',
    adoptTerm: 'Adoptar mandato',
    serve: 'Atender',
    warnNoLease: 'No tienes concesión. Pulsa otra vez para atender igualmente.',
    warnNotLeader: 'No eres el líder. Pulsa otra vez para atender igualmente.',
    redirect: 'Redirigir',
  },
  refusals: { 'not-candidate': () => 'Solo un candidato puede pedir votos.' },
  progressUnit: 'mandatos',
  misconceptions: {
    eager: 'Pregunté primero y alguien dijo que sí. Eso basta para liderar.',
    'double-voter': 'Quien me lo pide tiene mi voto. Ser amable lo acelera todo.',
    'forgetful-voter': 'Ya sé a quién voté. ¿Para qué persistirlo?',
    deaf: 'Me eligieron. Que los demás cuenten sus mandatos como quieran.',
    overconfident: 'Lidero hasta que alguien me diga lo contrario, así que puedo atender peticiones.',
    'in-step': 'Un tiempo de espera justo es igual para todos.',
  },
  rules: {
    'adopt-term': 'Adopta un mandato mayor y sé seguidor. Un seguidor adopta el de un candidato solo al votarlo.',
    'step-down': 'Si eres candidato y tu mandato ya tiene líder, pasa a ser seguidor.',
    'ack-heartbeat': 'Confirma cada latido e incluye tu mandato actual.',
    'grant-vote': time =>
      `Concede un voto por mandato, al primer candidato que lo pida, salvo si su mandato es menor que el tuyo, o si has recibido un latido o te has reiniciado en los últimos ${time('voteDelayMs')}.`,
    'deny-vote': 'Si no, niega el voto e incluye tu mandato actual.',
    'count-vote': 'Mientras seas candidato, cuenta los votos concedidos en tu mandato actual.',
    'become-leader': 'Pasa a ser líder cuando más de la mitad de todos los nodos, tú incluido, haya votado por ti.',
    heartbeat: time => `Un líder envía un latido cada ${time('heartbeatIntervalMs')}.`,
    'record-ack': 'Un líder registra qué latido ha confirmado cada seguidor en su mandato.',
    'resend-request-vote': time =>
      `Como candidato, reenvía RequestVote cada ${time('voteRetryMs')} a quienes no hayan respondido.`,
    'start-election': time =>
      `Cuando venza tu tiempo de espera, pero nunca antes de ${time('voteDelayMs')} tras un latido o un reinicio, inicia una elección para el mandato siguiente. Para no repetir un voto dividido, elige otro tiempo al azar, salvo si se fijó a mano.`,
    serve: time =>
      `Atiende una petición solo como líder con concesión: una mayoría ha confirmado un latido que enviaste en los últimos ${time('leaseMs')}.`,
    redirect: 'Si no eres el líder, redirige al cliente al último líder que oíste.',
  },
  messageLabels: {
    'request-vote': 'petición de voto',
    vote: 'voto',
    heartbeat: 'latido',
    'heartbeat-ack': 'confirmación',
  },
  hollowMessageLabels: { vote: 'voto denegado' },
  invariants,
  facts,
  wrongMove,
  debrief,
  play,
  metrics: {
    leaderless: 'Sin líder',
    recovery: 'Tiempo de recuperación',
    'split-votes': 'Votos divididos',
    'two-believe': 'Tiempo con dos líderes',
  },
}
