import { charactersOf, legible } from './legible.ts'

/**
 * Names of students and of clusters. A student's name is shown to the whole class: it is text, never markup, and it
 * fits its place.
 */

/** Longest name of a student, in characters as a reader counts them. */
export const NAME_LENGTH_MAX = 20
/** What a name may bring along before it is looked at: emoji with modifiers are long. */
export const NAME_UNITS_MAX = 400

export type CleanName = { ok: true; name: string } | { ok: false; reason: string }

/**
 * A name as it may be shown (`legible`). Refused with a sentence when nothing is left of it or when it is too long.
 * Never throws.
 */
export function cleanName(raw: string): CleanName {
  return clean(raw, NAME_LENGTH_MAX, 'A name')
}

/** The title of a class, by the same rules. */
export function cleanTitle(raw: string, lengthMax: number): CleanName {
  return clean(raw, lengthMax, 'A title')
}

function clean(raw: string, lengthMax: number, what: string): CleanName {
  const tooLong: CleanName = { ok: false, reason: `${what} has at most ${lengthMax} characters.` }
  if (raw.length > NAME_UNITS_MAX) return tooLong
  const name = legible(raw)
  if (name === '') return { ok: false, reason: `${what} needs at least one letter.` }
  return charactersOf(name).length > lengthMax ? tooLong : { ok: true, name }
}

/**
 * The words of proposed names in the order in which a language has them. Spanish takes adjectives that are the same for
 * every noun.
 */
const PARTS = {
  en: [
    [
      'Amber',
      'Brisk',
      'Calm',
      'Clever',
      'Copper',
      'Daring',
      'Eager',
      'Fleet',
      'Frank',
      'Gentle',
      'Golden',
      'Jolly',
      'Keen',
      'Lucky',
      'Merry',
      'Noble',
      'Quick',
      'Quiet',
      'Silver',
      'Steady',
      'Sunny',
      'Swift',
      'Tidy',
      'Warm',
    ],
    [
      'Badger',
      'Beaver',
      'Bison',
      'Crane',
      'Dolphin',
      'Falcon',
      'Finch',
      'Fox',
      'Gecko',
      'Hare',
      'Ibis',
      'Lark',
      'Lynx',
      'Marten',
      'Otter',
      'Owl',
      'Panda',
      'Puffin',
      'Raven',
      'Seal',
      'Stoat',
      'Tern',
      'Walrus',
      'Wren',
    ],
  ],
  es: [
    [
      'Bisonte',
      'Búho',
      'Castor',
      'Cuervo',
      'Delfín',
      'Erizo',
      'Foca',
      'Garza',
      'Gecko',
      'Grulla',
      'Halcón',
      'Ibis',
      'Jilguero',
      'Liebre',
      'Lince',
      'Marta',
      'Morsa',
      'Nutria',
      'Panda',
      'Pinzón',
      'Tejón',
      'Tucán',
      'Vencejo',
      'Zorro',
    ],
    [
      'Ágil',
      'Alegre',
      'Amable',
      'Audaz',
      'Azul',
      'Capaz',
      'Constante',
      'Cortés',
      'Feliz',
      'Firme',
      'Fuerte',
      'Hábil',
      'Leal',
      'Libre',
      'Noble',
      'Paciente',
      'Prudente',
      'Puntual',
      'Sagaz',
      'Tenaz',
      'Valiente',
      'Veloz',
      'Verde',
      'Vivaz',
    ],
  ],
} as const

/** A two-word name for who does not want to type one. `draw`: any whole number, from whatever chance the caller has. */
export function proposeName(draw: number, language: keyof typeof PARTS = 'en'): string {
  const [first, second] = PARTS[language]
  const at = Math.abs(Math.trunc(draw)) % (first.length * second.length)
  return `${first[at % first.length]} ${second[Math.floor(at / first.length)]}`
}

/** Names of the clusters of a class, in their order. */
export const CLUSTER_NAMES: readonly string[] = [
  'Heron',
  'Plover',
  'Curlew',
  'Dunlin',
  'Avocet',
  'Bittern',
  'Godwit',
  'Sandpiper',
  'Redshank',
  'Turnstone',
  'Lapwing',
  'Egret',
]
