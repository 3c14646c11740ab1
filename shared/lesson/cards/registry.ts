import type { LessonPart } from '../../missions/meta.ts'
import { CONCEPT_CARD_IDS } from './ids.ts'
import type { ConceptCardId } from './ids.ts'

/** The parts of the deck: those that have missions, plus an introduction and further topics. */
export type ConceptCardPart = 'basics' | LessonPart | 'further'

/** The metadata that a page needs to name a card or link to it without loading the deck. */
export interface ConceptCardInfo {
  part: ConceptCardPart
  /** Time needed in class, including the question. */
  minutes: number
  /** Ids of the missions that it supports. */
  missions: readonly string[] | 'all'
  en: CardInfoText
  es: CardInfoText
}

interface CardInfoText {
  title: string
  /** The terms that it explains, spelled as in the glossary of a mission or of the lesson. */
  terms: readonly string[]
}

/** All cards. Their text and pictures are in `deck/`, grouped by part. */
export const conceptCardRegistry: { readonly [Id in ConceptCardId]: ConceptCardInfo } = {
  definition: {
    part: 'basics',
    minutes: 3,
    missions: ['heartbeat'],
    en: {
      title: 'What is a distributed system?',
      terms: ['distributed system', 'partial failure', 'node', 'cluster', 'message', 'client'],
    },
    es: {
      title: '¿Qué es un sistema distribuido?',
      terms: ['sistema distribuido', 'fallo parcial', 'nodo', 'clúster', 'mensaje', 'cliente'],
    },
  },
  illusions: {
    part: 'basics',
    minutes: 2,
    missions: 'all',
    en: { title: 'Four illusions', terms: ['partial failure'] },
    es: { title: 'Cuatro ilusiones', terms: ['fallo parcial'] },
  },
  silence: {
    part: 'failure',
    minutes: 2,
    missions: ['heartbeat', 'election'],
    en: { title: 'What silence means', terms: ['timeout', 'suspect', 'one-way link', 'heartbeat'] },
    es: { title: 'Qué dice el silencio', terms: ['tiempo de espera', 'sospechar', 'enlace de un sentido', 'latido'] },
  },
  'slow-or-dead': {
    part: 'failure',
    minutes: 3,
    missions: ['heartbeat'],
    en: {
      title: 'Slow or dead?',
      terms: ['failure detector', 'detection time', 'accuracy', 'completeness', 'timeout'],
    },
    es: {
      title: '¿Lento o muerto?',
      terms: ['detector de fallos', 'tiempo de detección', 'precisión', 'completitud', 'tiempo de espera'],
    },
  },
  failures: {
    part: 'failure',
    minutes: 3,
    missions: ['heartbeat', 'byzantine'],
    en: {
      title: 'Four kinds of failure',
      terms: ['crash failure', 'omission failure', 'timing failure', 'Byzantine failure'],
    },
    es: {
      title: 'Cuatro clases de fallo',
      terms: ['fallo por caída', 'fallo por omisión', 'fallo de tiempo', 'fallo bizantino'],
    },
  },
  byzantine: {
    part: 'failure',
    minutes: 3,
    missions: ['byzantine'],
    en: { title: 'Byzantine generals', terms: ['Byzantine failure', 'equivocate', 'synchrony', 'signature'] },
    es: { title: 'Generales bizantinos', terms: ['fallo bizantino', 'contradecirse', 'sincronía', 'firma'] },
  },
  'replication-sharding': {
    part: 'replication',
    minutes: 3,
    missions: ['quorum-store', 'sharding'],
    en: { title: 'Replication and sharding', terms: ['replica', 'replication', 'shard', 'sharding', 'range'] },
    es: {
      title: 'Replicación y fragmentación',
      terms: ['réplica', 'replicación', 'fragmento', 'fragmentación', 'rango'],
    },
  },
  'copy-or-split': {
    part: 'replication',
    minutes: 3,
    missions: ['sharding', 'quorum-store'],
    en: {
      title: 'Replicate or shard?',
      terms: ['replication lag', 'stale read', 'hot spot', 'hot', 'rebalancing', 'single point of failure'],
    },
    es: {
      title: '¿Replicar o fragmentar?',
      terms: [
        'retraso de réplica',
        'lectura obsoleta',
        'punto caliente',
        'caliente',
        'reequilibrio',
        'punto único de fallo',
      ],
    },
  },
  cap: {
    part: 'consistency',
    minutes: 4,
    missions: ['cap', 'quorum-store'],
    en: { title: 'CAP: the bank and the chat', terms: ['CAP', 'partition', 'linearizable', 'available'] },
    es: { title: 'CAP: el banco y el chat', terms: ['CAP', 'partición', 'linealizable', 'disponible'] },
  },
  degrade: {
    part: 'consistency',
    minutes: 3,
    missions: ['cap'],
    en: { title: 'Serving during a partition', terms: ['partition', 'degrade', 'reconcile', 'eventual consistency'] },
    es: {
      title: 'Atender durante una partición',
      terms: ['partición', 'degradar', 'reconciliar', 'consistencia eventual'],
    },
  },
  clocks: {
    part: 'time',
    minutes: 3,
    missions: ['logical-clocks', 'quorum-store', 'truetime'],
    en: { title: 'Clocks disagree', terms: ['happened before', 'timestamp', 'clock skew', 'monotonic clock'] },
    es: {
      title: 'Los relojes discrepan',
      terms: ['sucedió antes', 'marca de tiempo', 'desfase de relojes', 'reloj monótono'],
    },
  },
  lamport: {
    part: 'time',
    minutes: 3,
    missions: ['logical-clocks'],
    en: { title: 'Lamport clocks', terms: ['Lamport clock', 'happened before', 'timestamp'] },
    es: { title: 'Relojes de Lamport', terms: ['reloj de Lamport', 'sucedió antes', 'marca de tiempo'] },
  },
  vectors: {
    part: 'time',
    minutes: 3,
    missions: ['logical-clocks'],
    en: { title: 'Vector clocks', terms: ['vector clock', 'concurrent'] },
    es: { title: 'Relojes vectoriales', terms: ['reloj vectorial', 'concurrentes'] },
  },
  ladder: {
    part: 'coordination',
    minutes: 3,
    missions: ['election', 'paxos', 'replicated-log'],
    en: {
      title: 'Merge, lease or consensus',
      terms: ['majority', 'lease', 'consensus', 'serializable', 'invariant', 'violation'],
    },
    es: {
      title: 'Fusión, concesión o consenso',
      terms: ['mayoría', 'concesión', 'consenso', 'serializable', 'invariante', 'violación'],
    },
  },
  quorum: {
    part: 'coordination',
    minutes: 3,
    missions: ['quorum-store', 'election', 'paxos', 'replicated-log'],
    en: { title: 'Quorums', terms: ['quorum', 'replica', 'write-back', 'read repair'] },
    es: { title: 'Quórums', terms: ['quórum', 'réplica', 'reescritura', 'reparación en lectura'] },
  },
  lease: {
    part: 'coordination',
    minutes: 3,
    missions: ['lease', 'election'],
    en: { title: 'Leases', terms: ['lease', 'timeout', 'split brain'] },
    es: { title: 'Concesiones (leases)', terms: ['concesión', 'tiempo de espera', 'cerebro dividido'] },
  },
  fencing: {
    part: 'coordination',
    minutes: 3,
    missions: ['lease'],
    en: { title: 'Fencing tokens', terms: ['lease', 'fencing token'] },
    es: { title: 'Tokens de fencing', terms: ['concesión', 'token de fencing', 'fencing token'] },
  },
  paxos: {
    part: 'coordination',
    minutes: 4,
    missions: ['paxos'],
    en: { title: 'Paxos', terms: ['consensus', 'majority'] },
    es: { title: 'Paxos', terms: ['consenso', 'mayoría'] },
  },
  raft: {
    part: 'coordination',
    minutes: 4,
    missions: ['replicated-log', 'election'],
    en: { title: 'Raft', terms: ['consensus', 'majority', 'RequestVote', 'AppendEntries'] },
    es: { title: 'Raft', terms: ['consenso', 'mayoría', 'RequestVote', 'AppendEntries'] },
  },
  compared: {
    part: 'coordination',
    minutes: 5,
    missions: ['quorum-store', 'paxos', 'replicated-log', 'election', 'lease'],
    en: {
      title: 'Five protocols compared',
      terms: [
        'safety',
        'liveness',
        'consensus',
        'compare-and-set',
        'clock drift',
        'persist',
        'RequestVote',
        'AppendEntries',
      ],
    },
    es: {
      title: 'Cinco protocolos comparados',
      terms: [
        'seguridad',
        'vivacidad',
        'consenso',
        'compare-and-set',
        'deriva del reloj',
        'persistir',
        'RequestVote',
        'AppendEntries',
      ],
    },
  },
  idempotency: {
    part: 'coordination',
    minutes: 3,
    missions: ['exactly-once', 'replicated-log'],
    en: { title: 'Idempotency', terms: ['acknowledge', 'idempotent', 'idempotency key'] },
    es: { title: 'Idempotencia', terms: ['confirmar', 'idempotente', 'clave de idempotencia'] },
  },
  backpressure: {
    part: 'coordination',
    minutes: 2,
    missions: ['exactly-once', 'latency-budget'],
    en: { title: 'Backpressure and load shedding', terms: ['queue', 'backpressure', 'load shedding'] },
    es: { title: 'Contrapresión y descarte de carga', terms: ['cola', 'contrapresión', 'descarte de carga'] },
  },
  'circuit-breaker': {
    part: 'coordination',
    minutes: 2,
    missions: ['latency-budget'],
    en: { title: 'Circuit breakers', terms: ['circuit breaker', 'retry storm', 'blast radius'] },
    es: { title: 'Disyuntores', terms: ['disyuntor', 'cortacircuitos', 'tormenta de reintentos', 'radio de impacto'] },
  },
  tail: {
    part: 'observability',
    minutes: 3,
    missions: ['latency-budget', 'quorum-store'],
    en: { title: 'Tail latency', terms: ['p99', 'fan-out', 'tail latency', 'hedged request'] },
    es: { title: 'Latencia de cola', terms: ['p99', 'abanico', 'latencia de cola', 'petición de respaldo'] },
  },
  'measure-first': {
    part: 'observability',
    minutes: 2,
    missions: ['heartbeat'],
    en: { title: 'What to measure first', terms: ['metric', 'detection time', 'p99', 'replication lag', 'trace'] },
    es: { title: 'Qué medir primero', terms: ['métrica', 'tiempo de detección', 'p99', 'retraso de réplica', 'traza'] },
  },
  loop: {
    part: 'observability',
    minutes: 2,
    missions: ['election'],
    en: { title: 'The recovery loop', terms: ['failure detector', 'membership', 'majority', 'reconcile'] },
    es: { title: 'El ciclo de recuperación', terms: ['detector de fallos', 'pertenencia', 'mayoría', 'reconciliar'] },
  },
  truetime: {
    part: 'further',
    minutes: 3,
    missions: ['truetime', 'logical-clocks'],
    en: {
      title: 'Spanner and TrueTime',
      terms: ['clock skew', 'commit wait', 'uncertainty interval', 'external consistency'],
    },
    es: {
      title: 'Spanner y TrueTime',
      terms: ['desfase de relojes', 'espera de confirmación', 'intervalo de incertidumbre', 'consistencia externa'],
    },
  },
  snapshots: {
    part: 'further',
    minutes: 3,
    missions: ['truetime'],
    en: { title: 'Snapshot reads', terms: ['snapshot read', 'commit timestamp'] },
    es: { title: 'Lecturas de instantánea', terms: ['lectura de instantánea', 'marca de confirmación'] },
  },
  crdt: {
    part: 'further',
    minutes: 3,
    missions: ['crdt', 'cap'],
    en: { title: 'CRDTs', terms: ['concurrent', 'CRDT', 'eventual consistency'] },
    es: { title: 'Los CRDT', terms: ['concurrentes', 'CRDT', 'consistencia eventual'] },
  },
  'or-set': {
    part: 'further',
    minutes: 3,
    missions: ['crdt'],
    en: { title: 'The add-wins set', terms: ['OR-Set', 'version vector', 'add-wins', 'strong eventual consistency'] },
    es: {
      title: 'El conjunto donde gana el alta',
      terms: ['OR-Set', 'vector de versiones', 'gana el alta', 'consistencia eventual fuerte'],
    },
  },
  kafka: {
    part: 'further',
    minutes: 3,
    missions: ['exactly-once'],
    en: { title: 'Exactly once in Kafka', terms: ['idempotent', 'fencing token', 'exactly once'] },
    es: {
      title: 'Exactamente una vez en Kafka',
      terms: ['idempotente', 'token de fencing', 'fencing token', 'exactamente una vez'],
    },
  },
  dynamo: {
    part: 'further',
    minutes: 3,
    missions: ['quorum-store'],
    en: { title: 'Dynamo’s cart', terms: ['version', 'quorum', 'reconcile'] },
    es: { title: 'El carrito de Dynamo', terms: ['versión', 'quórum', 'reconciliar'] },
  },
}

/** The parts, in deck order. */
export const CONCEPT_CARD_PARTS: readonly ConceptCardPart[] = [
  ...new Set(CONCEPT_CARD_IDS.map(id => conceptCardRegistry[id].part)),
]

/** Returns the cards of a part, in deck order. */
export const conceptCardsOfPart = (part: ConceptCardPart): ConceptCardId[] =>
  CONCEPT_CARD_IDS.filter(id => conceptCardRegistry[id].part === part)

/** Returns the cards for a mission: its own first, then those for all missions. */
export const conceptCardsOfMission = (mission: string): ConceptCardId[] => [
  ...CONCEPT_CARD_IDS.filter(id => {
    const { missions } = conceptCardRegistry[id]
    return missions !== 'all' && missions.includes(mission)
  }),
  ...CONCEPT_CARD_IDS.filter(id => conceptCardRegistry[id].missions === 'all'),
]

/** Returns the cards that explain a glossary term. */
export const conceptCardsOfTerm = (term: string, language: 'en' | 'es'): ConceptCardId[] =>
  CONCEPT_CARD_IDS.filter(id => conceptCardRegistry[id][language].terms.includes(term))
