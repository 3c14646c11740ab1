import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Json } from '../../../sim/model/types.ts'
import type { InvariantId } from '../claims/index.ts'
import { linearizableInSpanish } from '../../kit/invariants-es.ts'
import { capitalize, formatSeconds } from '../../../i18n/format.ts'

const version = (said: Json | undefined): string =>
  Array.isArray(said) ? (said.length === 0 ? 'ninguna' : said.join('-')) : String(said)
const client = (said: Json | undefined): string => String(said).replace(/^customer /, 'el cliente ')

/** A session that went back: what it did first, and what it did then. */
const wentBack =
  (first: string, then: string) =>
  (v: { readonly [name: string]: Json }): string =>
    capitalize(
      'reader' in v
        ? `${client(v['session'])} ${first} la versión ${version(v['newest'])} de ${v['key']} y luego escribió ${v['written']}. ${capitalize(client(v['reader']))} leyó esa escritura, y después la versión ${version(v['version'])} de ${v['key']}, anterior, a los ${formatSeconds(Number(v['atMs']), 'exact', ',')} s.`
        : `${client(v['session'])} ${first} la versión ${version(v['newest'])} de ${v['key']} a los ${formatSeconds(Number(v['newestMs']), 'exact', ',')} s y luego ${then} la versión ${version(v['version'])}, ${JSON.stringify(v['version']) === JSON.stringify(v['newest']) ? 'la misma' : 'anterior'}, a los ${formatSeconds(Number(v['atMs']), 'exact', ',')} s.`,
    )

/** The claims of this mission in Spanish. What a breach holds is the same in every language. */
export const spanish: { readonly [C in InvariantId]: InvariantText } = {
  linearizable: linearizableInSpanish,
  'no-lost-write': {
    statement: 'Si a un cliente se le dijo «guardado», el valor sigue ahí cuando acaban todos los fallos.',
    prevention:
      'Confirma una escritura solo cuando esté en tu disco, y responde solo cuando la tengan bastantes discos.',
    sentence: v =>
      `${v['node']} dijo a un cliente que ${v['key']} estaba guardado como versión ${v['version']}. Cuando todo se curó, ningún nodo lo tenía ya.`,
  },
  'read-your-writes': {
    statement: 'Una sesión nunca lee una versión anterior a la que escribió.',
    prevention: 'Recuerda la versión de tu última escritura, y lee solo de una copia que la tenga.',
    sentence: wentBack('escribió', 'leyó'),
  },
  'monotonic-reads': {
    statement: 'Una sesión nunca lee una versión anterior a otra que ya leyó.',
    prevention: 'Recuerda la versión más nueva que leíste, y lee solo de una copia que la tenga.',
    sentence: wentBack('leyó', 'leyó'),
  },
  'monotonic-writes': {
    statement: 'Cada escritura de una sesión va después de sus escrituras anteriores, para todo lector.',
    prevention: 'Que una copia acepte una escritura solo cuando tenga las anteriores de esa sesión.',
    sentence: wentBack('escribió', 'escribió'),
  },
  'writes-follow-reads': {
    statement: 'Cada escritura de una sesión va después de lo que la sesión había leído, para todo lector.',
    prevention: 'Que una copia acepte una escritura solo cuando tenga lo que su sesión leyó antes.',
    sentence: wentBack('leyó', 'escribió'),
  },
  'quorum-before-ack': {
    statement: 'Una escritura se confirma solo cuando la tienen tantos discos como dice W.',
    prevention: 'Cuenta las confirmaciones, tu disco incluido, y responde al llegar a W, no antes.',
    sentence: v =>
      `${v['node']} dijo a un cliente que la versión ${v['version']} de ${v['key']} estaba guardada, cuando la tenían ${v['count']} de ${v['nodes']} discos. W era ${v['wanted']}.`,
  },
}
