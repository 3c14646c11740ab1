/** The worksheets as a list offers them. It imports nothing, so any page may know it without loading a sheet. */

interface Offer {
  /** The missions whose rounds fill the sheet's left half, the best first; `any` for all. */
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
/** In the order in which they are listed. */
export const SHEET_IDS = Object.keys(offers) as readonly SheetId[]

export const isSheetId = (text: unknown): text is SheetId => typeof text === 'string' && Object.hasOwn(offers, text)

export const sheetTitle = (id: SheetId, language: keyof Offer['title']): string => offers[id].title[language]

/** The missions whose rounds fill a sheet. */
export const missionsOfSheet = (id: SheetId): Offer['missions'] => offers[id].missions

/** Whether a round of this mission can fill a sheet. */
export function isFilledBy(id: SheetId, mission: string): boolean {
  const missions = missionsOfSheet(id)
  return missions === 'any' || missions.includes(mission)
}

/** The sheets that a round of a mission can fill: first those made for it, then those that take any round. */
export function sheetsAfter(mission: string): SheetId[] {
  const fitting = SHEET_IDS.filter(id => isFilledBy(id, mission))
  return [
    ...fitting.filter(id => missionsOfSheet(id) !== 'any'),
    ...fitting.filter(id => missionsOfSheet(id) === 'any'),
  ]
}
