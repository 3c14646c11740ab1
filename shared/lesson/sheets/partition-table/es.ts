import { formatList, capitalize, formatProgress } from '../../../i18n/format.ts'
import type { PartitionText } from './en.ts'
import { holdersOf } from './schema.ts'
import type { StateKind, ReplicaState } from './schema.ts'

function describeState(state: ReplicaState, own: string | null): string {
  const name = (node = ''): string => (node === own ? 'tu nodo' : node)
  const names = (nodes: readonly string[]): string => formatList(nodes.map(name), 'y')
  const { subject, other, isRefused } = state
  const { have, lack } = holdersOf(state)
  const [value, otherValue] = [subject.value, other?.value].map(rawValue => `*${rawValue ?? 'nada'}*`)
  const stored = `${name(subject.coordinator)} dijo al cliente: *guardado*.`
  const unserved = isRefused
    ? `${name(subject.coordinator)} dijo al cliente: *falló*.`
    : 'el cliente se quedó *sin respuesta*.'
  const only = `${value} solo estaba en ${names(have)}.`
  const sentences: { [kind in StateKind]: string[] } = {
    behind: [`${value} estaba en ${names(have)}; en ${names(lack)} aún no.`, stored],
    'too-few': [only, stored],
    'old-read': [
      `${value} ya estaba confirmado.`,
      `${name(other?.coordinator)} respondió ${otherValue} a una lectura posterior.`,
    ],
    'half-done': [only, unserved],
    rivals: [
      `${name(subject.coordinator)} escribió ${value}, ${name(other?.coordinator)} escribió ${otherValue}.`,
      'ninguna escritura sabía de la otra.',
    ],
    'done-untold': [`${value} estaba en ${names(have)}.`, unserved],
    'under-way': [`de momento ${only}`, 'el cliente seguía esperando.'],
    nowhere: [`${name(subject.coordinator)} debía escribir ${value}, pero no llegó a ningún disco.`, unserved],
    healed: ['la partición acababa de terminar.', `${value} estaba en ${names(have)}; en ${names(lack)} todavía no.`],
  }
  return sentences[state.kind].map(capitalize).join(' ')
}

export const text: PartitionText = {
  task: 'Cuatro momentos de una partición. Clasifica cada fila, y di cómo la repararías, o por qué no hace falta.',
  prefillDescription: 'De tu ronda toma las escrituras hechas durante una partición.',
  rubric: {
    minimum: 'Cuatro estados distintos, todos clasificados.',
    target: 'Cada reparación funcionaría, y dice quién la hace y cuándo.',
    excellent: 'Una fila dice qué devuelve una lectura durante la reparación, o cuál de dos reparaciones va primero.',
  },
  criteria: {
    marked: ({ actual, required }) => `${formatProgress(actual, required, 'de')} estados clasificados`,
    explained: ({ actual, required }) => `${formatProgress(actual, required, 'de')} con reparación o motivo`,
  },
  example: {
    rows: [
      {
        state: '',
        verdict: 'safe',
        explanation:
          'Aún no se confirmó nada. B sigue enviando 2 hasta que lo tengan tres discos, y solo entonces responde.',
      },
      {
        state: '',
        verdict: 'repair',
        explanation:
          'C envía 7 a un tercer nodo en cuanto puede. Hasta entonces, una lectura que pregunte a A, B y D no lo ve, y devuelve 4.',
      },
      {
        state: '',
        verdict: 'safe',
        explanation:
          'Toda lectura ve 2, así que las réplicas no necesitan nada. El cliente debe leer la clave antes de volver a escribir.',
      },
      {
        state: '',
        verdict: 'repair',
        explanation:
          'Las lecturas aciertan, pero si se pierde un disco solo quedan dos réplicas de 5. D lo envía a C y E ahora que puede.',
      },
    ],
  },
  describeState,
  modelAnswers: {
    behind:
      'Puede quedar así si R + W > N: toda lectura ve el valor nuevo. Tras la partición, la reparación en lectura o la antientropía actualiza el resto.',
    'too-few':
      'Reparar: una lectura puede no ver una escritura confirmada. Una réplica que lo tiene lo envía a más nodos en cuanto puede.',
    'old-read': 'Reparar: ya se violó la consistencia. Difundir el valor más nuevo, y elegir R + W > N.',
    'half-done':
      'Reparar: unas lecturas lo ven y otras no. La lectura que lo ve lo escribe en W nodos antes de responder.',
    rivals:
      'Reparar: tras la partición todos guardan la versión más alta, y se pierde una escritura. O guardar ambas y fusionarlas.',
    'done-untold': 'Las réplicas están bien. El cliente no lo sabe, y debe leer antes de volver a escribir.',
    'under-way':
      'De momento puede quedar así: no se confirmó nada. El coordinador sigue enviando hasta que lo tengan W discos.',
    nowhere: 'Puede quedar así: no cambió ninguna réplica, ni se confirmó nada. El cliente lo intenta de nuevo.',
    healed:
      'Las lecturas aciertan si R + W > N. Una réplica que lo tiene debería enviarlo ya al resto, antes de que se pierda un disco.',
  },
  modelTitle: 'Una buena respuesta:',
  valuesOf: 'valores de',
  legend: 'Bajo cada nodo está el valor de su disco. El más nuevo va en un recuadro.',
  tooFew: own => `Tu ronda solo tuvo ${own} ${own === 1 ? 'momento' : 'momentos'} así; el resto son ejemplos.`,
  newest: 'el más nuevo',
  verdicts: { safe: 'Puede quedar así', repair: 'Hay que repararlo' },
  row: n => `Fila ${n}`,
  how: 'Tu reparación, o tu motivo:',
  howHint: 'Una frase: ¿por qué puede quedar así, o cómo lo reparas? Luego pulsa Intro.',
  change: 'cambiar',
  partition: 'la partición',
  replica: (node, value) => (value === null ? `${node} no tiene nada` : `${node} tiene ${value}`),
  add: 'Añadir un estado tuyo',
  state: 'Tu estado',
  stateHint: '¿Quién tiene qué, y qué se le dijo al cliente?',
  remove: 'quitar esta fila',
}
