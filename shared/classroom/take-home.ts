// The worksheets that the closing slides of lessons have assigned. Unlike an exercise, they have no due date.

/** Maximum number of assignments that a class remembers. Work on an older one is kept. */
const TAKE_HOME_SHEETS_MAX = 100

export interface TakeHomeSheet {
  sheet: string
  /** The number of rounds that the class had played. The worksheet is handed in for that occasion. */
  round: number
}

/** Appends `sheets`. A worksheet that is assigned again after the same round is listed once. */
export function assignSheets(
  assigned: readonly TakeHomeSheet[],
  sheets: readonly string[],
  round: number,
): TakeHomeSheet[] {
  const others = assigned.filter(old => old.round !== round || !sheets.includes(old.sheet))
  return [...others, ...[...new Set(sheets)].map(sheet => ({ sheet, round }))].slice(-TAKE_HOME_SHEETS_MAX)
}
