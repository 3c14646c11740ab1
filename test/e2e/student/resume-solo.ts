import type { Page } from 'playwright-core'
import { formatSoloChoice } from '#client/solo/choice-url.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { encodeRecording } from '#shared/recording/format.ts'

/** Returns the query string of a solo round, and what its tab would have saved at `untilMs`. */
export function savedSoloRound(mission: Mission, { header, entries }: Recording, untilMs: SimMs) {
  const {
    seed,
    settings: { stage, position },
  } = header
  const search = formatSoloChoice({ mission, seed, stage, position, role: stage && mission.stages[stage]?.role })
  const text = encodeRecording({
    header,
    entries: entries.filter(entry => entry.t === 'input' && entry.input.atMs <= untilMs),
  })
  return { search, saved: [search, untilMs, text].join('\n') }
}

/** Opens `/solo` with a recording restored and paused at `untilMs`, as after a reload. */
export async function resumeSoloRound(page: Page, ...round: Parameters<typeof savedSoloRound>): Promise<void> {
  const { search, saved } = savedSoloRound(...round)
  await page.evaluate(item => sessionStorage.setItem('netsplit-practice', item), saved)
  await page.goto(new URL(`/solo${search}`, page.url()).href)
}
