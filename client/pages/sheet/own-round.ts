import { isFilledBy } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { beginWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { OwnRound } from '#shared/lesson/sheets/worksheet.ts'
import type { RecordingAbout } from '#shared/wire/about.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { askServer } from '../../link/api/http.ts'
import type { Access } from '../../link/api/access.ts'
import type { Loading } from '../replay/load.ts'

/** Each round that is tried is played again in the page. */
const ROUNDS_TRIED_MAX = 3
const answerMsMax = 8_000

type Replayed = Omit<OwnRound, 'node'>

/** Plays a recording again; null where that fails. Missions and simulation are loaded only now. */
async function replayOf(source: { id: string } | { text: string }): Promise<Replayed | null> {
  const loading = import('../replay/load.ts')
  const loader = await loading.catch(() => null)
  const { signal } = new AbortController()
  let replayed: Replayed | null = null
  const hear = (now: Loading): void => {
    if (now.state !== 'ready') return
    const { recording, facts } = now.round.replayed
    replayed = { header: recording.header, scenario: now.round.scenario, facts }
  }
  await ('id' in source ? loader?.loadId(source.id, hear, signal) : loader?.loadText(source.text, '', hear, signal))
  return replayed
}

/**
 * A blank sheet about the student's newest round that can fill it, of `rounds` (the latest first); without one, about
 * the example. Null when the server did not tell of a round.
 */
export async function beginInClass(
  sheet: SheetId,
  { code, key }: Access,
  rounds: readonly PlayedRound[],
): Promise<SheetWork | null> {
  for (const { clusters } of rounds.filter(({ scenario }) => isFilledBy(sheet, scenario)).slice(0, ROUNDS_TRIED_MAX)) {
    for (const { id } of clusters) {
      // With this key alone: a browser that also holds the instructor's would be told of no own seat.
      const about = await askServer<RecordingAbout>(`/api/recordings/${encodeURIComponent(id)}/about`, {
        headers: { [KEYS_HEADER]: `Bearer ${code}.${key}` },
        answerMsMax,
      })
      if (!about.ok) return null
      const node = about.value.seats.find(seat => seat.own)?.node
      if (node === undefined) continue
      const replayed = await replayOf({ id })
      if (replayed === null) return null
      const work = beginWork(sheet, { ...replayed, node }, id)
      if (work.from !== null) return work
    }
  }
  return beginWork(sheet)
}

/** A blank sheet about a round that was played alone, given as the text of its recording; null where that is none. */
export async function beginAlone(sheet: SheetId, text: string): Promise<SheetWork | null> {
  const replayed = await replayOf({ text })
  if (replayed === null) return null
  const { header } = replayed
  const node = header.nodes[header.settings.playedBy.indexOf('student')]
  return beginWork(sheet, node === undefined ? null : { ...replayed, node })
}
