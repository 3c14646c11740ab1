// The mission's text in Spanish.

import type { Json } from '../../sim/model/types.ts'
import { votingInvariantsInSpanish } from '../kit/invariants-es.ts'
import { formatProgress, formatSeconds } from '../../i18n/format.ts'
import type { DebriefText, ElectionText } from './en.ts'

/** Translates the list of voters, which a violation stores in English: `A and B`, or `only its own`. */
const translateVoters = (voters: Json | undefined): string =>
  voters === 'only its own' ? 'solo el suyo' : String(voters).replace(/ and (?=[^ ]+$)/, ' y ')

const invariants: ElectionText['invariants'] = {
  ...votingInvariantsInSpanish,
  'term-monotonic': {
    statement: 'El mandato del que habla un nodo nunca retrocede.',
    prevention: 'Escribe el mandato en el disco antes de hablar de él.',
    sentence: values =>
      `${values['node']} había hablado del mandato ${values['highest']}, y volvió al mandato ${values['term']}.`,
  },
  'quorum-to-lead': {
    statement: 'Para mandar en un mandato hacen falta los votos de más de la mitad de todos los nodos.',
    prevention:
      'Cuenta los votos de este mandato, el tuyo incluido, y manda solo con más de la mitad de todos los nodos.',
    sentence: values =>
      `${values['node']} mandó en el mandato ${values['term']} con ${values['count']} de ${values['nodes']} votos: ${translateVoters(values['voters'])}. Hacen falta ${values['majority']}.`,
  },
  'steps-down': {
    statement:
      'Un líder que oye de un mandato mayor ya no responde a nadie y deja el mando en 10 s. Las peticiones de voto no cuentan.',
    prevention: 'Un mandato mayor gana: adóptalo, y sigue.',
    sentence: values =>
      `${values['node']} había oído de ${values['from']} el mandato ${values['heard']}, y ${values['served'] === true ? `aun así respondió a un cliente como líder del mandato ${values['term']}` : `10 s después aún mandaba en el mandato ${values['term']}`}.`,
  },
  'no-stale-serve': {
    statement:
      'Nadie responde a un cliente como líder de un mandato después de que otro respondiera como líder de uno posterior.',
    prevention:
      'Responde solo con permiso: mientras una mayoría haya respondido a un latido que enviaste en los últimos 14 s (28 s en L0).',
    sentence: values =>
      `${values['node']} respondió a un cliente como líder del mandato ${values['term']}, después de que ${values['leader']} respondiera como líder del mandato ${values['later']}.`,
  },
  'leader-returns': {
    statement: 'En los 240 s tras la última cura, un líder tiene permiso.',
    prevention: 'Preséntate cuando no oigas a un líder en tu espera, y sortea esa espera de nuevo cada vez.',
    sentence: values =>
      `Desde el segundo ${formatSeconds(Number(values['sinceMs']), 'whole')} de la ronda no había nada roto, y 240 s después nadie había mandado con permiso.`,
  },
}

const facts: ElectionText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'stand':
        return `${node} se presenta.`
      case 'ask-again':
        return `${node} pide votos otra vez.`
      case 'lead':
        return `${node} toma el mando.`
      case 'beat':
        return `${node} envía su latido.`
      case 'step-down':
        return `${node} deja el mando.`
      case 'set-timeout':
        return `${node} esperará ${formatSeconds(action.timeoutMs, 'whole')} s a un líder.`
      case 'draw-timeout':
        return `${node} sortea una espera: ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'grant':
        return `${node} concede su voto.`
      case 'deny':
        return `${node} niega su voto.`
      case 'count-vote':
        return `${node} cuenta el voto.`
      case 'ack':
        return `${node} acusa recibo del latido.`
      case 'note-ack':
        return `${node} apunta el acuse.`
      case 'adopt-term':
        return `${node} adopta el mandato mayor.`
      case 'serve':
        return `${node} sella el paquete.`
      case 'redirect':
        return `${node} envía al cliente a ${action.to}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'ask-vote':
        return `${from} pide a ${to} su voto en el mandato ${message.term}.`
      case 'vote':
        return message.granted
          ? `${from} vota por ${to} en el mandato ${message.term}.`
          : `${from} niega su voto a ${to}, en el mandato ${message.term}.`
      case 'beat':
        return `${from} dice a ${to} que manda en el mandato ${message.term} (latido ${message.beat}).`
      case 'beat-ack':
        return `${from} dice a ${to}, en el mandato ${message.term}, que oyó el latido ${message.beat}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'ask-vote':
        return `${to} oye que ${from} se presenta en el mandato ${message.term}.`
      case 'vote':
        return message.granted
          ? `El voto de ${from} para el mandato ${message.term} llega a ${to}.`
          : `La negativa de ${from} llega a ${to}. ${from} está en el mandato ${message.term}.`
      case 'beat':
        return `${to} oye que ${from} manda en el mandato ${message.term} (latido ${message.beat}).`
      case 'beat-ack':
        return `${to} oye que ${from}, en el mandato ${message.term}, oyó el latido ${message.beat}.`
    }
  },
  timerFired(node, timer) {
    switch (timer) {
      case 'beat':
        return `A ${node} le toca enviar un latido.`
      case 'ask':
        return `A ${node} le toca pedir votos otra vez.`
      case 'stand':
        return `A ${node} se le acaba la espera de un líder.`
      default:
        return null
    }
  },
}

const debrief: DebriefText = {
  bets: {
    noYes: ['No', 'Sí'],
    nextLeader: leader => `Sigues a ${leader}. ¿Quién manda sobre una mayoría dentro de 30 s?`,
    nextLeaderAnswers: ['El mismo nodo', 'Otro nodo', 'Nadie'],
    anyLeader: 'No oyes a ningún líder. ¿Cree algún nodo que manda?',
    willWin: 'Te presentas. ¿Mandarás dentro de 15 s?',
    otherLeader: 'Mandas. ¿Cree otro nodo que manda?',
    higherTerm: term => `Estás en el mandato ${term}. ¿Hay algún nodo en uno mayor?`,
  },
  decision: {
    redirectedWithoutLeader: node => `No conocías otro líder. Mandaste a un cliente a ${node} en vez de esperar.`,
    setTimeout: time => `Pusiste tu espera en ${time}.`,
    servedWithLease: time => `Sellaste con ${time} de permiso por delante.`,
    servedWithoutLease: 'Sellaste sin permiso.',
    servedAsNonLeader: 'Sellaste, pero no eras el líder.',
    redirected: node => `Mandaste a un cliente a ${node}.`,
    startedElectionEarly: time => `Te presentaste solo ${time} después de oír a un líder.`,
    startedElection: (term, time) => `Empezaste el mandato ${term} tras esperar ${time}.`,
    becameLeader: (term, votes, nodes) => `Mandaste en ${term} con los votos de ${votes} de ${nodes} nodos.`,
    granted: (node, term) => `Votaste por ${node} en el mandato ${term}.`,
    grantedEarly: (node, time) => `Votaste por ${node} solo ${time} después de oír a un líder.`,
    denied: (node, term) => `Negaste tu voto a ${node} en el mandato ${term}.`,
  },
  belief: {
    elected: 'Te eligieron.',
    leader: 'Creías que mandabas.',
    followed: node => `Seguías a ${node}.`,
  },
  actual: {
    shorterTimeouts: count => `Compañeros con una más corta: ${count}. La espera más corta abre la elección.`,
    leaseMayBeValid: 'Por lo que sabías, aún podía correr un permiso.',
    staleLeader: node => `${node} aún creía que mandaba.`,
    leaderOfTerm: (node, term) => `${node} mandaba en ${term}.`,
    leaderWithoutMajority: node => `${node} aún mandaba, pero sin alcanzar una mayoría.`,
    noLeader: 'No mandaba nadie.',
    noOtherLeader: 'No mandaba ningún otro nodo.',
    alsoLeader: node => `${node} también.`,
    replaced: node => `${node} lo había sustituido.`,
    alreadyVoted: node => `Tu voto ya era de ${node}.`,
    alreadyInTerm: term => `Ya estabas en el mandato ${term}.`,
    highestTerm: term => `El mandato mayor era el ${term}.`,
    leader: term => `Mandaba en ${term}.`,
    candidate: term => `Se presentaba en el mandato ${term}.`,
    follower: term => `Estaba en el mandato ${term}.`,
  },
  botLog: {
    becomeLeader: (votes, nodes) => `${votes} de ${nodes} nodos votaron por mí. Mando.`,
    vote: (node, term, isDurable) =>
      `Voto por ${node} en el mandato ${term}. Lo guardo en mi ${isDurable ? 'disco' : 'memoria'}.`,
    voteAgain: (node, term, firstChoice) =>
      `Voté por ${firstChoice} en el mandato ${term}. Ahora voto también por ${node}.`,
    serve: hasLease => `${hasLease ? 'Tengo' : 'No tengo'} permiso. Sello un paquete.`,
    redirect: node => `No mando. Envío a un cliente a ${node}.`,
    ignoreHigherTerm: (higherTerm, term) => `Oí hablar del mandato ${higherTerm}. Mando en ${term}.`,
  },
}

export const spanish: ElectionText = {
  title: '¿Quién manda?',
  lesson: {
    brief:
      'Vuestro grupo necesita un líder, y solo uno. Los clientes traen paquetes que el líder debe sellar. Nadie ve toda la red: sabes lo que te llegó, y cuándo. Si el líder calla, puede estar muerto, lento o aislado. Elegid otro con votos, y aseguraos de que el viejo pare.',
    ruleCard: {
      title: 'Reglas de una elección',
      rules: [
        { strong: 'Un voto por mandato.', rest: 'Escríbelo en el disco antes de enviarlo.' },
        { strong: 'El mandato mayor gana.', rest: 'Adóptalo, y sigue.' },
        { strong: 'Manda con una mayoría,', rest: 'tu propio voto incluido.' },
        {
          strong: 'Sella solo como líder con permiso:',
          rest: time =>
            `una mayoría, contigo, respondió a un latido que enviaste en los últimos ${time('leaseMs')}. Si no, espera o redirige a un líder.`,
        },
        { strong: 'El silencio tiene tres causas:', rest: 'muerto, lento o aislado. No puedes saber cuál.' },
      ],
    },
    runbook: [
      { atMs: 0, cue: 'Aún no manda nadie. Quien espera lo bastante se presenta.' },
      {
        atMs: 40_000,
        cue: 'Separa al líder, con una minoría.',
        faultType: 'partition',
        question: 'El líder ya no oye a una mayoría. ¿Qué le dice que deje de sellar?',
        answers: ['Nada', 'Se acaba su permiso', 'Se lo dice un cliente', 'Oye un mandato mayor'],
      },
      {
        atMs: 80_000,
        cue: 'Cura el corte y deja que el viejo líder oiga el mandato nuevo.',
        question: '¿Qué mensaje se lo dijo primero?',
        answers: ['Un latido', 'Una petición de voto', 'Un voto', 'Un acuse'],
      },
      { atMs: 100_000, cue: 'Tira al líder. ¿Qué sabe todavía cuando vuelve?', faultType: 'crash' },
      {
        atMs: 146_000,
        cue: 'Pausa al líder 30 segundos.',
        faultType: 'pause',
        question: 'Se despertará seguro de que manda. ¿Qué le impide sellar?',
        answers: ['Nada', 'Su permiso, en su propio reloj', 'Los demás nodos', 'El cliente'],
      },
      {
        atMs: 195_000,
        cue: 'Aísla al líder a solas. ¿Quién lo nota antes: el líder o los demás?',
        faultType: 'partition',
      },
      { atMs: 230_000, cue: 'Cúralo todo, y cuenta cuánto tardan en ponerse de acuerdo.' },
    ],
    questions: [
      {
        question: '¿Cuándo creyeron dos nodos que mandaban? ¿Qué sabía cada uno?',
        facts: 'two-believe',
        answers: ['Durante un corte', 'Tras una pausa o una caída', 'Sin ningún fallo', 'Nunca'],
      },
      {
        question: '¿Qué voto decidió el primer mandato con líder, y pudo haber sido al revés?',
        facts: 'one-vote',
        answers: ['Sí, pudo ganar otro', 'No, los votos eran claros', 'Nadie puede saberlo'],
      },
      {
        question: '¿Cuánto tiempo no mandó nadie tras el primer corte? ¿Qué habría costado una espera más corta?',
        facts: 'leaderless',
        answers: ['Elecciones inútiles', 'Dos líderes en un mandato', 'Paquetes perdidos', 'Nada'],
      },
      {
        question: '¿Se selló algún paquete demasiado tarde? ¿Qué regla lo habría impedido?',
        facts: 'no-stale-serve',
        answers: [
          'Ninguno',
          'Sí: sellar solo con permiso',
          'Sí: un voto por mandato',
          'Sí: esperar más antes de presentarse',
        ],
      },
    ],
    glossary: {
      mandato: 'Un periodo con número y con un líder como mucho. Quien se presenta empieza otro.',
      voto: 'La promesa de un nodo de no votar a nadie más en ese mandato. Se guarda en el disco.',
      mayoría:
        'Más de la mitad de todos los nodos, también de los que no se alcanzan. Dos mayorías comparten siempre un nodo.',
      quórum: 'Tantos nodos como pide una decisión; aquí, una mayoría.',
      latido: 'Un mensaje corto que dice: mando este mandato, y sigo aquí.',
      permiso:
        'El derecho a actuar como líder un rato corto, que renuevan las respuestas a los latidos. Se acaba solo.',
      espera: 'Cuánto aguardas un latido antes de presentarte.',
      candidato: 'Un nodo que pide votos.',
      'voto dividido': 'Un mandato en el que se presentaron dos o más y nadie tuvo mayoría.',
      corte: 'Una red partida: los nodos de un lado no oyen al otro.',
    },
  },
  view: {
    role: { follower: 'Seguidor', candidate: 'Candidato', leader: 'Líder' },
    leaderIn: term => `manda en ${term}`,
    candidateIn: term => `se presenta en ${term}`,
    inTerm: term => `en el mandato ${term}`,
    followerIn: term => `sigue, mandato ${term}`,
    follower: 'sigue',
    votedForBadge: node => `votó por ${node}`,
    leaseEnds: 'acaba el permiso',
    nextElection: 'preséntate otra vez',
    election: 'preséntate',
    suspect: node => `sospecha de ${node}`,
    hasMajority: votes => `Tienes ${votes} votos. Puedes mandar.`,
    needsVotes: (votes, majority) => `Tienes ${votes} de ${majority} votos.`,
    noLease: 'Mandas, pero ninguna mayoría ha respondido a tus últimos latidos.',
    electionTimedOut: 'Nadie ha mandado en toda tu espera. ¿Te presentas?',
    statePanel: {
      role: 'Papel',
      term: 'Mandato',
      votedFor: 'Votó por',
      lease: 'Permiso',
      votes: 'Votos',
      timeout: 'Espera',
    },
    nobody: 'nadie',
    none: 'ninguno',
    timeLeft: time => `quedan ${time}`,
    voteCount: (votes, majority) => formatProgress(votes, majority, 'de'),
    staleTerm: term => `El mandato ${term} ha acabado.`,
    notVoted: term => `No has votado en el mandato ${term}.`,
    voted: (node, term) => `Votaste por ${node} en el mandato ${term}.`,
    youAreIn: term => `Estás en el mandato ${term}.`,
    peerIsIn: (node, term) => `${node} está en el mandato ${term}.`,
    peerIsAhead: (node, term, currentTerm) => `${node} está en el mandato ${term}, tú en el ${currentTerm}.`,
    voteRequested: (node, term) => `${node} pide tu voto en el mandato ${term}`,
    voteGranted: (node, term) => `${node} vota por ti en el mandato ${term}`,
    voteDenied: node => `${node} te niega su voto`,
    heartbeat: (node, term) => `${node} dice que manda en el mandato ${term}`,
    heartbeatAcked: (node, seq) => `${node} oyó tu latido ${seq}`,
    leaderWithLease: 'Mandas con permiso.',
    leaderWithoutLease: 'Mandas, pero ahora sin permiso.',
    noLeader: 'No conoces a ningún líder.',
    believedLeader: node => `Crees que manda ${node}.`,
    request: id => `sellar paquete ${id}`,
    served: (id, term) => `paquete ${id} sellado en el mandato ${term}`,
  },
  buttons: {
    startElection: 'Presentarse',
    forTerm: term => `empieza el mandato ${term}`,
    warnAlreadyWon: 'Ya tienes bastantes votos. Pulsa otra vez para perderlos.',
    warnJustRestarted:
      'Te despertaste hace poco: lo que oíste antes se ha olvidado. Pulsa otra vez para presentarte igualmente.',
    warnLeaderAlive: 'Oíste a un líder hace poco. Pulsa otra vez para presentarte igualmente.',
    requestAgain: 'Pedir otra vez',
    missingVoters: 'a quien no respondió',
    lead: 'Mandar',
    leadWith: (term, votes, majority) => `mandato ${term}, ${formatProgress(votes, majority, 'de')} votos`,
    warnNoMajority: (votes, majority) => `Tienes ${votes} de ${majority} votos. Pulsa otra vez para mandar igualmente.`,
    heartbeat: 'Enviar latido',
    announceTerm: term => `mando en ${term}`,
    stepDown: 'Dejar el mando',
    followAgain: 'y seguir',
    changeTimeout: 'Cambiar espera',
    drawTimeout: 'Sortear espera',
    currentTimeout: seconds => `ahora ${seconds} s`,
    timeoutField: 'Esperar a un líder',
    grant: 'Conceder',
    to: node => `a ${node}`,
    toAPeer: 'a un compañero',
    warnOldTerm: term => `El mandato ${term} ha acabado. Pulsa otra vez para votar en él igualmente.`,
    warnSecondVote: (node, term) => `Votaste por ${node} en el mandato ${term}. Pulsa otra vez para votar dos veces.`,
    deny: 'Negar',
    replyWithTerm: term => `di mandato ${term}`,
    count: 'Contar',
    votesSoFar: (node, votes) => `${node}, ${votes} por ahora`,
    acknowledge: 'Acusar recibo',
    note: 'Apuntar',
    hearsYou: node => `${node} te oye`,
    adoptTerm: 'Adoptar mandato',
    andFollow: term => `mandato ${term}, y seguir`,
    serve: 'Sellar',
    asLeader: term => `como líder del mandato ${term}`,
    warnNoLease: 'No tienes permiso. Pulsa otra vez para sellar igualmente.',
    warnNotLeader: 'No mandas. Pulsa otra vez para sellar igualmente.',
    redirect: 'Redirigir',
  },
  refusals: { 'not-standing': () => 'No te presentas, así que no hay voto que pedir.' },
  timers: { beat: 'próximo latido', ask: 'pide otra vez' },
  progressUnit: 'mandatos',
  misconceptions: {
    eager: 'Pregunté primero y alguien dijo que sí. Eso basta para liderar.',
    'double-voter': 'Quien me lo pide tiene mi voto. Ser amable lo acelera todo.',
    'forgetful-voter': 'Ya sé a quién voté. ¿Para qué escribirlo?',
    deaf: 'Me eligieron. Que los demás cuenten sus mandatos como quieran.',
    overconfident: 'Lidero hasta que alguien me diga lo contrario, así que puedo responder.',
    'in-step': 'Un tiempo de espera justo es igual para todos.',
  },
  rules: {
    'adopt-term':
      'El mandato mayor gana: adóptalo, y sigue. Un votante que aún oye a un líder deja pasar una simple petición.',
    'step-down': 'Te presentas, y alguien manda en este mismo mandato: sigue.',
    ack: 'Acusa recibo de cada latido, con tu propio mandato.',
    grant: time =>
      `Un voto por mandato, al primero que lo pide; ninguno si has oído a un líder en los últimos ${time('voteDelayMs')}.`,
    deny: 'Si no, niega, y di tu mandato.',
    'count-vote': 'Cuenta los votos de tu propio mandato mientras te presentas.',
    lead: 'Manda cuando más de la mitad de todos los nodos votó por ti, tu propio voto incluido.',
    beat: time => `Un líder envía un latido cada ${time('heartbeatIntervalMs')}.`,
    'note-ack': 'Un líder apunta quién ha acusado qué latido.',
    'ask-again': time => `Mientras te presentas, pide otra vez cada ${time('voteRetryMs')}: los mensajes se pierden.`,
    stand:
      'Sin oír a un líder en tu espera: preséntate en el mandato siguiente. Sortea de nuevo la espera, salvo si se puso a mano, o volveréis a presentaros juntos.',
    serve: time =>
      `Responde a un cliente solo como líder con permiso: una mayoría ha respondido a un latido que enviaste en los últimos ${time('leaseMs')}.`,
    redirect: 'Si no eres el líder: envía al cliente al último que oíste.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    leaderless: 'Sin líder',
    recovery: 'De la reparación al líder',
    'split-votes': 'Votos divididos',
    'two-believe': 'Dos creen que mandan',
  },
}
