import type { EntryId } from '../state.ts'
import { spanish as cause } from './cause-es.ts'
import type { PlayText } from './en.ts'

const ROLES = { follower: 'Seguidor', candidate: 'Candidato', leader: 'Líder' }

function formatEntries(first: number, last: number): string {
  if (last < first) return 'un latido'
  return first === last ? `la entrada ${first}` : `las entradas ${first} a ${last}`
}

const formatLast = ({ index, term }: EntryId): string =>
  index === 0 ? 'estaba vacío' : `acababa en la entrada ${index}, mandato ${term}`

export const spanish: PlayText = {
  goal: 'Nunca pierdas entradas confirmadas.',
  board: {
    you: 'tú',
    index: 'índice',
    committed: 'confirmado',
    previous: 'anterior',
    last: 'última',
    timeout: 'espera',
    heartbeat: 'latido',
    emptyLog: 'vacío',
    committedLost: 'confirmada y perdida',
    writeLost: (key, value) => `Confirmaste «put ${key}=${value}». Se ha perdido.`,
    setTimers: 'Cambiar el tiempo de espera y el intervalo de latidos',
    title: (role, term) => `${ROLES[role]}, mandato ${term}`,
    legend: term => `M${term} = mandato ${term}`,
    silentPeers: peers => `Sin respuesta de ${peers.join(', ')}`,
    steppedDown: 'Nuevo mandato: ya no lideras',
    term: term => `M${term}`,
    command(command) {
      if (command === null) return 'vacía'
      return command.kind === 'write' ? `${command.key}=${command.value}` : 'lectura'
    },
    vote: isGranted => (isGranted ? 'concedido' : 'negado'),
    truncated: count => `borradas: ${count}`,
    incomingEntry: index => `La entrada ${index} del líder`,
  },
  summary: {
    unknown: 'registro desconocido',
    votedFor: node => `Votaste por ${node}.`,
    empty: 'sin entradas aquí',
    entry: (index, term) => `entrada ${index} del mandato ${term}`,
    commitIndex: index => `El índice de confirmación es ${index}.`,
  },
  pictures: {
    risk: 'Lo que podría pasar',
    truth: 'Los registros reales',
    logsDiffer: 'difieren',
    crashed: 'caído',
    paused: 'pausa',
    entry: index => `entrada ${index}`,
  },
  cards: {
    appendEntries: (node, term, first, last) =>
      `${node}, líder del mandato ${term}, envía ${formatEntries(first, last)}.`,
    appendRule: 'Acepta si su mandato es actual y tienes la misma **entrada anterior**.',
    truncateRule: 'Rechaza un mandato viejo u otra **entrada anterior**. Borra solo donde difieran mandatos.',
    accept: 'Aceptar',
    reject: 'Rechazar',
    truncate: 'Borrar y aceptar',
    requestVote: (node, term) => `${node} pide tu voto (mandato ${term}).`,
    lateRequestVote: (node, term) => `Llega tarde: ${node} pedía tu voto en el mandato ${term}.`,
    alreadyLeads: node => `${node} ya lidera.`,
    votedFor: node => `Votaste por ${node}.`,
    ownTerm: term => `Estás en el ${term}.`,
    voteRule: 'Un voto por mandato, salvo si tu registro es más actual: compara **último mandato**, luego longitud.',
    grant: 'Conceder voto',
    deny: 'Negar voto',
    replicated: (term, index, replicas, nodes) =>
      `Lideras el mandato ${term}. La entrada ${index} está en ${replicas} de ${nodes} nodos.`,
    commitRule: 'Confirma una entrada **de tu mandato** cuando la tenga una **mayoría**. Incluye las anteriores.',
    commit: index => `Confirmar ${index}`,
    noLeader: 'No conoces líder.',
    silentLeader: node => `El líder ${node} calla.`,
    votes: (votes, needed) => `Votos: ${votes}, necesitas ${needed}.`,
    timer: (elapsed, timeout) => `Tu temporizador: ${elapsed} de ${timeout} s.`,
    electionRule: 'Inicia una elección cuando venza tu **tiempo de espera**.',
    startElection: 'Iniciar elección',
    request: operation =>
      operation.kind === 'write'
        ? `Un cliente escribe ${operation.key} = ${operation.value}.`
        : `Un cliente lee ${operation.key}.`,
    applied: 'Su entrada está aplicada.',
    requestRule: 'Responde solo cuando la petición esté **confirmada** en el registro del líder.',
    reply: 'Responder ya',
    append: 'Añadir al registro',
    redirect: node => `Redirigir a ${node}`,
    wait: 'Esperar',
  },
  coach: {
    consistencyCheck: {
      success: {
        title: 'B retrocedió y envió primero la entrada 4.',
        text: 'Así cada entrada anterior coincidía con la tuya, y pudiste aceptar ambas.',
      },
      otherOptions: {
        accept: {
          title: 'No tienes la entrada anterior, la 4.',
          text: 'La entrada 5 de B sería tu entrada 4. Tu registro **diferiría del del líder**.',
        },
      },
    },
    conflict: {
      success: {
        title: 'Tu registro ya coincide con el del líder.',
        text: 'Las dos entradas del mandato 2 nunca se confirmaron, así que podías borrarlas.',
      },
      otherOptions: {
        accept: {
          title: 'Tu entrada 3 es del mandato 2, y la de B del 3.',
          text: 'Conservarías la entrada equivocada. B **contaría una réplica que no existe**.',
        },
        reject: {
          title: 'La entrada anterior, la 2, coincide.',
          text: 'B solo volvería a enviar su entrada. En un conflicto, **gana el registro del líder**.',
        },
      },
    },
    majority: {
      success: {
        title: 'Con C ya son 3 de 5.',
        text: 'Todo líder posterior necesita el voto de uno de los tres, así que podías confirmar.',
      },
      otherOptions: {
        'commit 3': {
          title: 'Dos de cinco no son mayoría.',
          text: 'C, D y E podrían elegir un líder sin la entrada 3. Este **sobrescribiría una entrada confirmada**.',
        },
      },
    },
  },
  debrief: {
    actions: {
      nothing: 'Esperaste.',
      'start-election': 'Iniciaste una elección.',
      'become-leader': 'Asumiste el liderazgo.',
      append: 'Añadiste una petición a tu registro.',
      reply: 'Respondiste a un cliente.',
      redirect: 'Redirigiste a un cliente.',
      'set-timing': 'Cambiaste tus temporizadores.',
    },
    otherAction: 'Diste un paso rutinario.',
    answered: (isAccepted, node, first, last) =>
      `${isAccepted ? 'Aceptaste' : 'Rechazaste'} ${formatEntries(first, last)} de ${node}.`,
    truncated: (first, last) => `Borraste ${formatEntries(first, last)}.`,
    voted: (isGranted, node) => (isGranted ? `Votaste por ${node}.` : `Negaste tu voto a ${node}.`),
    committed: ({ index, term }) => `Confirmaste la entrada ${index} del mandato ${term}.`,
    violated: {
      'one-vote': 'Así votaste dos veces en un mandato.',
      'election-safety': 'Un mandato tuvo entonces dos líderes.',
      'log-matching': 'Dos registros compartieron entonces una entrada, pero no la misma historia.',
      'leader-completeness': 'Un nodo lideró entonces sin una entrada confirmada.',
      'no-lost-commit': 'Una entrada confirmada podía entonces perderse.',
      'state-machine-safety': 'Dos nodos aplicaron entonces comandos distintos en un mismo índice.',
      linearizable: 'Un cliente recibió entonces una respuesta que contradecía otra.',
    },
    otherViolation: 'Después se violó un invariante.',
    sound: 'Un nodo correcto de Raft podría haber hecho lo mismo.',
    mistakes: {
      nothing: 'No violó ningún invariante, pero retrasó al clúster.',
      reject: 'No violó ningún invariante, pero el líder no pudo contar tu réplica.',
      'deny-vote': 'No violó ningún invariante, pero un candidato válido se quedó sin tu voto.',
      'start-election': 'No violó ningún invariante, pero un mandato nuevo interrumpe a cualquier líder o elección.',
      redirect: 'No violó ningún invariante, pero el cliente perdió tiempo.',
      'set-timing': 'No violó ningún invariante, pero esos tiempos causan elecciones innecesarias o tardías.',
      accept: 'Arriesgado, pero esta vez sin daño: tu falso acuse no costó ninguna entrada confirmada.',
      'truncate-and-accept': 'Arriesgado, pero esta vez sin daño: ninguna entrada confirmada dependía de tu registro.',
      'grant-vote': 'Arriesgado, pero esta vez sin daño: tu voto no produjo un segundo líder ni uno desactualizado.',
      'become-leader': 'Arriesgado, pero esta vez sin daño: ningún otro nodo lideró ese mandato.',
      commit: 'Arriesgado, pero esta vez sin daño: ningún líder posterior sobrescribió la entrada.',
      reply: 'Arriesgado, pero esta vez sin daño: ninguna otra respuesta contradijo la tuya.',
    },
    otherMistake: 'Se apartó de Raft, pero no violó ningún invariante.',
    majorityHadIt: 'No hizo daño solo porque una mayoría ya tenía la entrada.',
    candidateWasComplete: node => `No hizo daño solo porque ${node} tenía todas las entradas confirmadas.`,
    saw: {
      staleTerm: (messageTerm, term) => `El mensaje era del **mandato ${messageTerm}**, y tú estabas en el ${term}.`,
      noPrevious: ({ index, term }) => `Te faltaba la entrada anterior: **la ${index} del mandato ${term}**.`,
      conflict: ({ index, term }, leaderTerm) =>
        `Tu entrada ${index} era del **mandato ${term}**, y la del líder del **mandato ${leaderTerm}**.`,
      noConflict: 'La entrada anterior coincidía, y **no había ningún conflicto**.',
      votedFor: node => `**Ya habías votado por ${node}** en este mandato.`,
      lastEntries: (node, candidate, own) =>
        `El registro de ${node} ${formatLast(candidate)}. El tuyo ${formatLast(own)}.`,
      replicas: (index, count) => `Sabías de **${count} ${count === 1 ? 'nodo' : 'nodos'}** con la entrada ${index}.`,
      olderTerm: (term, leaderTerm) => `Era del mandato ${term}, y tú liderabas el ${leaderTerm}.`,
      request: isApplied => `**${isApplied ? 'Habías' : 'No habías'} aplicado** la entrada de la petición.`,
      votes: (votes, needed) => `Necesitabas ${needed} votos, y tenías **${votes}**.`,
      timer: (elapsed, timeout) => `Tu temporizador de elección iba por **${elapsed} de ${timeout} s**.`,
      log: (length, commitIndex) => `Tu último índice era ${length}, y tu índice de confirmación ${commitIndex}.`,
    },
    truth: {
      leader: (node, term) => `**${node} lideraba** el mandato ${term}.`,
      noLeader: '**Nadie lideraba.**',
      partition: 'La red estaba particionada.',
      hadCommitted: node => `${node} tenía **todas las entradas confirmadas**.`,
      lackedCommitted: (node, index) => `A ${node} **le faltaba la entrada confirmada ${index}**.`,
      replicas: (index, count, nodes) => `La entrada ${index} estaba en **${count} de ${nodes}** nodos.`,
    },
    advice: {
      accept: { title: 'Acepta', text: 'Sin conflicto, conserva todas las entradas: el líder puede haberlas contado.' },
      'truncate-and-accept': { title: 'Borra y acepta', text: 'En un conflicto, gana el registro del líder.' },
      reject: { title: 'Rechaza', text: 'El líder reintenta entonces desde una entrada anterior.' },
      persist: { title: 'Persiste antes de responder', text: 'El líder cuenta con tu disco.' },
      'stale-term': {
        title: 'Rechaza un mandato viejo',
        text: 'Tu respuesta avisa al remitente de que su mandato acabó.',
      },
      'one-vote': { title: 'Niega tu voto', text: 'Votar dos veces en un mandato puede elegir a dos líderes.' },
      'grant-vote': {
        title: 'Concede tu voto',
        text: 'El registro del candidato es al menos tan actual como el tuyo.',
      },
      'deny-vote': {
        title: 'Niega tu voto',
        text: 'A un candidato con un registro más viejo pueden faltarle entradas confirmadas.',
      },
      commit: {
        title: 'Confirma',
        text: 'Una mayoría tiene una entrada de tu mandato, así que todo líder posterior la tendrá.',
      },
      'await-majority': {
        title: 'Espera a una mayoría',
        text: 'Hasta entonces, otro líder puede sobrescribir la entrada.',
      },
      'await-own-term': {
        title: 'Espera a una entrada de tu mandato',
        text: 'Una más antigua puede sobrescribirse aunque esté en una mayoría.',
      },
      reply: { title: 'Responde al cliente', text: 'Su entrada está confirmada y aplicada.' },
      'use-log': {
        title: 'Pasa por el registro del líder',
        text: 'Responde incluso a una lectura solo cuando esté confirmada.',
      },
      lead: { title: 'Asume el liderazgo', text: 'Una mayoría ha votado por ti.' },
      'await-votes': { title: 'Espera a una mayoría de votos', text: 'Los demás aún podrían elegir a otro.' },
      'start-election': { title: 'Inicia una elección', text: 'Vencido el tiempo de espera, supón que no hay líder.' },
      'await-timeout': { title: 'Espera a que venza tu tiempo', text: 'Un latido o un voto puede venir con retraso.' },
      timing: {
        title: 'Deja margen para dos latidos',
        text: 'Mantén el tiempo de espera por encima de dos intervalos de latido, y como mucho en 30 s.',
      },
      routine: { title: 'Da pronto los pasos rutinarios', text: 'Los demás nodos y los clientes los esperan.' },
    },
  },
  cause,
  closing: {
    algorithm: 'Replicación de registros con Raft',
    origin: 'Ongaro y Ousterhout publicaron Raft en 2014. Lo usan etcd, Consul y CockroachDB.',
    terms: [
      {
        term: 'AppendEntries',
        definition: 'El mensaje del líder con entradas nuevas, y el índice y mandato de la anterior.',
      },
      {
        term: 'Coincidencia de registros',
        definition: 'Dos registros que comparten una entrada son idénticos hasta ella.',
      },
      {
        term: 'Índice de confirmación',
        definition: 'La última entrada que se sabe permanente, y que se puede aplicar.',
      },
      {
        term: 'Restricción de elección',
        definition: 'Un nodo solo vota por un registro al menos tan actual como el suyo.',
      },
      {
        term: 'Máquina de estados replicada',
        definition: 'Los nodos que aplican el mismo registro llegan al mismo estado.',
      },
    ],
    exam: {
      question:
        'Las entradas de un seguidor tienen los mandatos 1, 1, 2, 2. El líder del mandato 3 envía una entrada del mandato 3, tras la entrada 2 del mandato 1. ¿Qué mandatos tiene ahora el seguidor?',
      answers: ['1, 1, 2, 2, 3', '1, 1, 3', '1, 1, 3, 2', '1, 1, 2, 2'],
      reason:
        'La entrada 2 coincide, y la 3 está en conflicto. El seguidor la borra con todas las siguientes, y añade la nueva.',
    },
  },
}
