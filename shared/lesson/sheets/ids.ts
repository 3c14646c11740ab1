/** Ids and titles of the worksheets. This module imports nothing, so any page can list them without loading one. */

interface Offer {
  /** The missions whose rounds can prefill the worksheet, best first, or `any`. */
  missions: readonly string[] | 'any'
  title: { en: string; es: string }
}

const offers = {
  'partition-table': {
    missions: ['quorum-store'],
    title: { en: 'What the cut left behind', es: 'Lo que dejó el corte' },
  },
  'time-budget': { missions: 'any', title: { en: 'Where does the time go?', es: '¿En qué se va el tiempo?' } },
  'leader-map': {
    missions: ['election'],
    title: { en: 'Five ways in which a leader goes wrong', es: 'Cinco formas en que falla un líder' },
  },
  stamps: {
    missions: ['logical-clocks'],
    title: { en: 'Four requests, three nodes', es: 'Cuatro peticiones, tres nodos' },
  },
  detector: { missions: ['heartbeat'], title: { en: 'What your node believes', es: 'Lo que cree tu nodo' } },
  explain: {
    missions: ['quorum-store', 'sharding'],
    title: { en: 'Replication or sharding?', es: '¿Replicación o fragmentación?' },
  },
  reflection: { missions: 'any', title: { en: 'One question to take home', es: 'Una pregunta para llevar a casa' } },
} as const satisfies { [id: string]: Offer }

export type SheetId = keyof typeof offers
/** In display order. */
export const SHEET_IDS = Object.keys(offers) as readonly SheetId[]

export const isSheetId = (text: unknown): text is SheetId => typeof text === 'string' && Object.hasOwn(offers, text)

export const sheetTitle = (id: SheetId, language: keyof Offer['title']): string => offers[id].title[language]

/** Returns the missions whose rounds can prefill a worksheet. */
export const missionsOfSheet = (id: SheetId): Offer['missions'] => offers[id].missions

export function isFilledBy(id: SheetId, mission: string): boolean {
  const missions = missionsOfSheet(id)
  return missions === 'any' || missions.includes(mission)
}

/** Returns the worksheets that a mission's round can prefill: those specific to it first, then the generic ones. */
export function sheetsAfter(mission: string): SheetId[] {
  const fitting = SHEET_IDS.filter(id => isFilledBy(id, mission))
  return [
    ...fitting.filter(id => missionsOfSheet(id) !== 'any'),
    ...fitting.filter(id => missionsOfSheet(id) === 'any'),
  ]
}
