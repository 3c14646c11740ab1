// Draws the stage of missions with three, five and seven nodes, whole and partitioned, without building the pages:
// `npm run shots -- stages MISSION[,MISSION]|all FOLDER [--projector] [--es] [--size WxH]`.

import { parseArgs } from 'node:util'
import { fail } from '#shared/sim/model/assert.ts'
import { sampleMissionScene } from '../client/phaser/sample-scenes.ts'
import { inLanguage } from '../helpers/in-language.ts'
import { missionsIn } from '../shared/missions/spanish-missions.ts'
import { openStagePage, showStages } from './open-stage-page.ts'
import { PICTURE_OPTIONS, drawPictures } from './pictures.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { es: PICTURE_OPTIONS.es, projector: { type: 'boolean', default: false }, size: { type: 'string' } },
})
const [ids = '', folder = fail('expected missions and a folder')] = positionals
const { projector } = values
const [width = 0, height = 0] = (values.size ?? (projector ? '900x560' : '790x360')).split('x').map(Number)
const language = values.es ? 'es' : 'en'
const theme = projector ? 'light' : 'dark'
const missions = missionsIn[language]

await drawPictures(folder, { width: 3 * width + 16, height }, async (page, shoot) => {
  await openStagePage(page, language, theme)
  for (const id of ids === 'all' ? Object.keys(missions) : ids.split(',')) {
    const mission = missions[id] ?? fail(`there is no mission ${id}`)
    const scenes = [false, true].flatMap(isPartitioned =>
      [3, 5, 7].map(nodes => {
        const options = { nodes, isolated: isPartitioned ? (nodes > 3 ? 2 : 1) : 0, hasNames: !projector }
        const scene = inLanguage(language, () => sampleMissionScene(mission, options))
        return projector ? { ...scene, quorumSize: undefined } : scene
      }),
    )
    await showStages(page, { scenes, width, height, fontPx: projector ? 28 : 14, theme })
    await page.waitForTimeout(300)
    await shoot(id)
  }
})
