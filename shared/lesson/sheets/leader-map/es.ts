import type { InvariantId } from '../../../missions/election/invariants.ts'
import type { LeaderMapText } from './en.ts'

const invariants: { [invariant in InvariantId]: string } = {
  'one-vote': 'Un nodo votó dos veces en un mismo mandato.',
  'election-safety': 'Dos nodos lideraron el mismo mandato.',
  'term-monotonic': 'El mandato de un nodo retrocedió.',
  'quorum-to-lead': 'Un nodo lideró sin la mayoría de los votos.',
  'steps-down': 'Un líder supo de un mandato más alto, y no renunció.',
  'no-stale-serve': 'Un líder antiguo atendió una petición después que el nuevo.',
  'leader-returns': 'La red se recuperó, pero durante demasiado tiempo ningún líder pudo atender peticiones.',
}

export const text: LeaderMapText = {
  task: 'Nombra cinco formas en que puede fallar un clúster con líder. Para cada una, di un síntoma que una máquina podría detectar.',
  prefillDescription: 'De tu ronda toma los momentos en que falló un líder.',
  rubric: {
    minimum: 'Cinco formas distintas, cada una con su síntoma.',
    target: 'Cada síntoma se puede medir, y es más propio de esa forma que de las demás.',
    excellent: 'Dice de un síntoma cuándo da una falsa alarma, o por qué el propio líder no puede verlo.',
  },
  criteria: {
    ways: ({ actual, required }) => `${actual} de ${required} formas distintas`,
    signs: ({ actual, required }) => `${actual} de ${required} con síntoma`,
    watchers: ({ actual, required }) => `${actual} de ${required} dicen quién lo ve`,
  },
  example: {
    rows: [
      {
        failureMode: 'two-leaders',
        other: '',
        symptom: 'Siguen llegando latidos del mandato 3 cuando ya empezó el 4; uno solo puede ser un simple retraso.',
        observer: 'peer',
      },
      {
        failureMode: 'slow-leader',
        other: '',
        symptom: 'Los latidos llegan a tiempo, pero el p99 de las respuestas se duplica.',
        observer: 'operator',
      },
      {
        failureMode: 'lost-write',
        other: '',
        symptom: 'Tras un cambio de líder, cada lectura da una versión más baja que la que me confirmaron.',
        observer: 'client',
      },
      {
        failureMode: 'other',
        other: 'Ningún líder',
        symptom: 'El mandato sube tres veces en un minuto, y no llega ningún latido.',
        observer: 'peer',
      },
      {
        failureMode: 'old-copies',
        other: '',
        symptom: 'La última entrada que confirmó un seguidor va más de 100 por detrás de la mía.',
        observer: 'leader',
      },
    ],
  },
  twoLeaders: (old, next) =>
    `${next.node} lideraba el mandato ${next.term}, y ${old.node} aún creía liderar el ${old.term}.`,
  cutOffFrom: 'separado de',
  paused: ({ node, term }) => `${node} lideraba el mandato ${term}, y quedó en pausa sin saberlo.`,
  crashed: ({ node, term }) => `${node} lideraba el mandato ${term}, y se cayó.`,
  expired: times =>
    times === 1
      ? 'Un cliente agotó su tiempo de espera.'
      : `Un cliente agotó su tiempo de espera. Pasó ${times} veces.`,
  violated: invariant => Object.entries(invariants).find(([id]) => id === invariant)?.[1] ?? 'Se violó un invariante.',
  noMoment: 'Piensa en una forma que aquí no se dio.',
  what: 'Qué falla',
  ways: {
    'two-leaders': 'dos líderes',
    'slow-leader': 'líder lento',
    'lost-write': 'escritura perdida',
    'old-copies': 'réplicas atrasadas',
    'wrong-clock': 'reloj erróneo',
    other: 'otra',
  },
  other: '¿Qué otra forma?',
  sign: 'Síntoma',
  signHint: '¿Qué podría medir una máquina? Una frase.',
  seenBy: 'Lo ve',
  watchers: { peer: 'un compañero', leader: 'el líder', client: 'un cliente', operator: 'un operador' },
  ofRow: (field, row) => `${field}, fila ${row}`,
}
