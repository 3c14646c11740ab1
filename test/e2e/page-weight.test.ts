import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { baselineOf, compareWithBaseline } from '../bench/baseline.ts'
import { measureWeights } from '../bench/page/weight.ts'
import { closeLater } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { launch } from './browser.ts'

test.skipIf(isMissing('chromium'))('no page or mission is heavier than its baseline', async () => {
  const browser = await launch()
  closeLater(() => browser.close())
  const weights = compareWithBaseline(baselineOf('page-weight'), await measureWeights(browser, Object.values(missions)))
  expect(
    weights.filter(({ verdict }) => verdict === 'WORSE' || verdict === 'no baseline'),
    'If the growth is intended, run `npm run bench -- page weight --record`',
  ).toEqual([])
})
