import type { TimestampsText } from './en.ts'
import { EXAMPLE_SOLUTION } from './schema.ts'

export const text: TimestampsText = {
  task: 'Da a cada una de las cuatro peticiones su marca de tiempo de Lamport y su vector. Luego marca los pares que son concurrentes.',
  prefillDescription: 'De tu ronda toma cuatro peticiones sobre un pedido, algunas concurrentes.',
  rubric: {
    minimum: 'Todos los relojes crecen de la causa al efecto.',
    target: 'Todas las marcas de tiempo y los pares están bien.',
    excellent: 'La nota dice qué debe hacer la tienda cuando dos peticiones en conflicto son concurrentes.',
  },
  criteria: {
    clocks: ({ actual, required }) => `${actual} de ${required} relojes escritos`,
    vectors: ({ actual, required }) => `${actual} de ${required} vectores escritos`,
    pairs: ({ actual }) =>
      actual === 0 ? 'ningún par marcado' : actual === 1 ? '1 par marcado' : `${actual} pares marcados`,
    note: ({ isMet }) => (isMet ? 'hay una nota' : 'sin nota'),
    grow: ({ isMet }) =>
      isMet ? 'los relojes crecen de la causa al efecto' : 'no todos los relojes crecen de la causa al efecto',
    points: ({ actual, required }) => `${actual} de ${required} puntos`,
  },
  example: {
    ...EXAMPLE_SOLUTION,
    note: 'Anular tiene el reloj más bajo, pero enviar no lo sabía. El paquete ya salió: vale enviar, y se ofrece una devolución gratis.',
  },
  verbs: { create: 'crear', pay: 'pagar', ship: 'enviar', cancel: 'anular' },
  again: (verb, nth) => `${nth}.º ${verb}`,
  about: order =>
    `Una tienda recibe cuatro peticiones, todas sobre una compra (pedido n.º ${order}). El tiempo avanza hacia la derecha.`,
  timestampsIt: 'pone marca de tiempo a una petición',
  appliesIt: 'la aplica',
  rule: 'Las dos cosas cuentan como eventos. Todos los contadores empiezan en 0, y solo cuenta lo que está dibujado.',
  stamped: (node, request) => `${node} pone marca de tiempo a ${request}.`,
  applied: (node, request) => `${node} aplica ${request}.`,
  request: 'Petición',
  clock: 'Reloj de Lamport',
  vector: 'Vector',
  clockOf: request => `Reloj de Lamport de ${request}`,
  vectorOf: (request, node) => `Vector de ${request}, número de ${node}`,
  concurrent: '¿Qué pares son concurrentes?',
  pair: (first, second) => `${first} y ${second}`,
  note: 'Nota',
  noteHint: 'Dos peticiones entran en conflicto, y ninguna sabía de la otra. ¿Qué debe hacer la tienda?',
  wrong: 'Mal. Lo correcto es',
  carried: 'Arrastra un error anterior, así que conserva el punto. Lo correcto es',
  relations: { concurrent: 'concurrente', ordered: 'ordenado' },
}
