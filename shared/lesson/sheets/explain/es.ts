import { formatList, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { ExplainText } from './en.ts'

export const text: ExplainText = {
  task: 'Explica la diferencia con un producto que conozcas. Usa 200 palabras como mucho.',
  prefillDescription: 'De tu ronda toma lo que las réplicas o los fragmentos hicieron por los clientes.',
  rubric: {
    minimum: 'Los dos términos están bien usados.',
    target: 'Dice qué da cada uno, y qué cuesta, en este producto.',
    excellent: 'Dice qué ve quien lee una réplica atrasada, o cuándo no serviría fragmentar.',
  },
  criteria: {
    terms: ({ actual, required }) => `${actual} de ${required} términos usados`,
    words: ({ actual, required }) =>
      actual > required
        ? `${actual} palabras: ${actual - required} de más`
        : `${actual} de ${required} palabras como mucho`,
    product: ({ isMet }) => (isMet ? 'hay un producto' : 'falta el producto'),
  },
  example: {
    product: 'Un servicio de fotos',
    text: 'Un servicio de fotos guarda cada foto en tres máquinas. Si una falla, quedan dos réplicas, y los lectores se reparten entre ellas. Pero cada foto nueva hay que copiarla tres veces. Eso es replicación. Todas las fotos juntas no caben en una máquina. Así que las de los usuarios de la A a la M están en un grupo de máquinas, y las demás en otro. Eso es fragmentación. Da capacidad, no tolerancia a fallos: sin réplicas, una máquina averiada se llevaría sus fotos. Por eso el servicio hace las dos cosas.',
  },
  product: 'El producto',
  productHint: 'Una tienda, un chat, un juego ...',
  text: 'Tu explicación',
  textHint: '¿Qué replica, y por qué? ¿Qué fragmenta, y por qué? Usa las palabras «replicación» y «fragmentación».',
  replicas: nodes => `Cada uno de los ${nodes} nodos tenía una réplica de todas las claves.`,
  read: ms => `Una lectura típica tardó ${formatSecondsWithUnit(ms, 'short', ',')}.`,
  write: ms => `Una escritura típica tardó ${formatSecondsWithUnit(ms, 'short', ',')}.`,
  partition: (outOfReach, nodes) =>
    `En una partición, ${outOfReach} de las ${nodes} réplicas ${outOfReach === 1 ? 'quedó' : 'quedaron'} fuera de alcance.`,
  shards: (nodes, ranges) => `${nodes} nodos se repartían ${ranges} fragmentos, sin replicación.`,
  unserved: ranges =>
    ranges.length === 0
      ? 'Ningún cliente agotó su tiempo de espera.'
      : `Hubo clientes que agotaron su tiempo de espera en ${ranges.length === 1 ? 'el fragmento' : 'los fragmentos'} ${formatList(ranges, 'y')}.`,
}
