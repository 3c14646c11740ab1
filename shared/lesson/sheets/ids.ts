/** Ids and titles of the worksheets. This module imports nothing, so any page can list them without loading one. */

interface SheetInfo {
  /** The missions whose rounds can prefill the worksheet, best first, or `any`. */
  missions: readonly string[] | 'any'
  title: { en: string; es: string }
}

const sheetInfo = {
  'partition-table': {
    missions: ['quorum-store'],
    title: { en: 'Replicas after a partition', es: 'Réplicas tras una partición' },
  },
  'time-budget': { missions: 'any', title: { en: 'Where does the time go?', es: '¿En qué se va el tiempo?' } },
  'leader-map': {
    missions: ['election'],
    title: { en: 'Five ways a leader can fail', es: 'Cinco formas en que falla un líder' },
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
} as const satisfies { [id: string]: SheetInfo }

export type SheetId = keyof typeof sheetInfo
/** In display order. */
export const SHEET_IDS = Object.keys(sheetInfo) as readonly SheetId[]

export const isSheetId = (text: unknown): text is SheetId => typeof text === 'string' && Object.hasOwn(sheetInfo, text)

export const sheetTitle = (id: SheetId, language: keyof SheetInfo['title']): string => sheetInfo[id].title[language]

/** Returns the missions whose rounds can prefill a worksheet. */
export const missionsOfSheet = (id: SheetId): SheetInfo['missions'] => sheetInfo[id].missions

export function canPrefillFrom(id: SheetId, mission: string): boolean {
  const missions = missionsOfSheet(id)
  return missions === 'any' || missions.includes(mission)
}

/** Returns the worksheets that a mission's round can prefill: those specific to it first, then the generic ones. */
export function sheetsForMission(mission: string): SheetId[] {
  const matching = SHEET_IDS.filter(id => canPrefillFrom(id, mission))
  return [
    ...matching.filter(id => missionsOfSheet(id) !== 'any'),
    ...matching.filter(id => missionsOfSheet(id) === 'any'),
  ]
}
