import { tearsOf } from '../layout.ts'
import type { Tear } from '../layout.ts'
import { paintTear } from '../paint-tear.ts'
import type { StageCut, StageScene } from '../scene.ts'
import type { Placed } from './placed.ts'
import { hideSheet, showSheet, unknownAlpha } from './surface.ts'
import type { Surface } from './surface.ts'

/** A drawn tear, at which lost packets stop, and whether its partition is one-way. */
export type OpenTear = Tear & Pick<StageCut, 'oneWay'>

/** Quantises a tear's opening animation to steps from 0 to 9, where 9 is fully open. */
export const tearStep = (progress: number): number => (progress >= 1 ? 9 : Math.round(progress * 8))

const sheetOf = (cut: StageCut): string => `tear ${cut.key}`

/** Draws the tears of all partitions, and removes those of healed ones. */
export function drawCuts(surface: Surface, { cuts }: StageScene, { spots }: Placed, isCalm: boolean): OpenTear[] {
  const { size, palette } = surface
  const here = new Set(cuts.map(sheetOf))
  for (const key of surface.sheets.keys()) if (key.startsWith('tear ') && !here.has(key)) hideSheet(surface, key)
  return cuts.flatMap(cut => {
    const tears = tearsOf(cut, spots, size.width, size.height)
    const progress = isCalm ? Math.round(cut.progress) : cut.progress
    const look = JSON.stringify([size, tears.map(({ line }) => line), cut.oneWay, tearStep(progress)])
    showSheet(surface, { key: sheetOf(cut), look, depth: 3 }, context => {
      for (const { line } of tears) paintTear(context, ...line, progress, cut.oneWay, palette)
    }).setAlpha(cut.unknown === true ? unknownAlpha : 1)
    return tears.map(tear => ({ ...tear, oneWay: cut.oneWay }))
  })
}
