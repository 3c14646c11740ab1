import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Json } from '../../../sim/model/types.ts'
import { votingInvariants } from '../../voting/claims-es.ts'
import type { InvariantId } from '../claims/index.ts'
import { formatSeconds } from '../../../i18n/format.ts'

/** Names that a breach holds as an English list: `A and B`, or `only its own`. */
const voters = (said: Json | undefined): string =>
  said === 'only its own' ? 'solo el suyo' : String(said).replace(/ and (?=[^ ]+$)/, ' y ')

/** The claims of this mission in Spanish. What a breach holds is the same in every language. */
export const spanish: { readonly [C in InvariantId]: InvariantText } = {
  ...votingInvariants,
  'term-monotonic': {
    statement: 'El mandato del que habla un nodo nunca retrocede.',
    prevention: 'Escribe el mandato en el disco antes de hablar de él.',
    sentence: v => `${v['node']} había hablado del mandato ${v['highest']}, y volvió al mandato ${v['term']}.`,
  },
  'quorum-to-lead': {
    statement: 'Para mandar en un mandato hacen falta los votos de más de la mitad de todos los nodos.',
    prevention:
      'Cuenta los votos de este mandato, el tuyo incluido, y manda solo con más de la mitad de todos los nodos.',
    sentence: v =>
      `${v['node']} mandó en el mandato ${v['term']} con ${v['count']} de ${v['nodes']} votos: ${voters(v['voters'])}. Hacen falta ${v['majority']}.`,
  },
  'steps-down': {
    statement:
      'Un líder que oye de un mandato mayor ya no responde a nadie y deja el mando en 10 s. Las peticiones de voto no cuentan.',
    prevention: 'Un mandato mayor gana: adóptalo, y sigue.',
    sentence: v =>
      `${v['node']} había oído de ${v['from']} el mandato ${v['heard']}, y ${v['served'] === true ? `aun así respondió a un cliente como líder del mandato ${v['term']}` : `10 s después aún mandaba en el mandato ${v['term']}`}.`,
  },
  'no-stale-serve': {
    statement:
      'Nadie responde a un cliente como líder de un mandato después de que otro respondiera como líder de uno posterior.',
    prevention:
      'Responde solo con permiso: mientras una mayoría haya respondido a un latido que enviaste en los últimos 14 s (28 s en L0).',
    sentence: v =>
      `${v['node']} respondió a un cliente como líder del mandato ${v['term']}, después de que ${v['leader']} respondiera como líder del mandato ${v['later']}.`,
  },
  'leader-returns': {
    statement: 'En los 240 s tras la última cura, un líder tiene permiso.',
    prevention: 'Preséntate cuando no oigas a un líder en tu espera, y sortea esa espera de nuevo cada vez.',
    sentence: v =>
      `Desde el segundo ${formatSeconds(Number(v['sinceMs']), 'whole')} de la ronda no había nada roto, y 240 s después nadie había mandado con permiso.`,
  },
}
