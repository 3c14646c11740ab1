import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { WallView } from '#shared/wire/messages.ts'
import { itemKey, occasionOf } from '#shared/wire/work.ts'
import { StoreError } from '../store/types.ts'
import type { ClassSession } from '../class/class-session.ts'
import { fits } from '../infra/secrets.ts'
import { lobbyClusters, lobbyFields } from '../class/lobby.ts'

/** Whether a key opens the wall of a class: its own, the co-instructor's, or the host's secret. */
export function opensWall(session: ClassSession, key: string): boolean {
  const { keys } = session.record
  const known = [session.hostSecretHash, ...(keys === undefined ? [] : [keys.coHash, keys.wallHash])]
  return known.some(hash => fits(key, hash))
}

/** How many have handed in the sheet that is shown; null where none is shown, and while the store cannot tell. */
export async function handedInOf({ id, store, record: { shown, round } }: ClassSession): Promise<number | null> {
  if (shown?.slide.kind !== 'sheet') return null
  const item = itemKey({ kind: 'sheet', name: shown.slide.sheet, occasion: occasionOf({ round }) })
  try {
    return (await store.listWork(id, null)).filter(head => head.item === item && head.handedIn > 0).length
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return null
  }
}

/** What the wall shows of a class now. Nobody's name or number is in it. A wall counts as somebody who watches. */
export function wallOf(session: ClassSession, handedIn: number | null = null): WallView {
  session.residency.want('wall')
  const { record, round, here, scores } = session
  const { title, code, phase, paused, readback, speed, elapsedMs, durationMs } = lobbyFields(session)
  // The next mission may be chosen while the wall still shows the last round.
  const { scenario, level, position } = (phase === 'debrief' ? record.playing?.setUp : undefined) ?? record.setUp
  return {
    title,
    code,
    phase,
    round: record.round,
    scenario,
    ...(position === undefined ? {} : { position }),
    level,
    paused,
    readback: scores.areKnown ? '' : readback,
    speed,
    elapsedMs,
    durationMs,
    here: here.size,
    live: record.scoresLive === true,
    clusters: lobbyClusters(session).map(({ name, seats }, cluster) => ({
      name,
      seats: seats.map((who, seat) => ({
        node: NODE_IDS[seat] ?? '',
        here: who !== null && here.has(who),
        bot:
          phase === 'round' && round !== null
            ? round.playedBy(cluster, seat) === 'bot'
            : who === null || !here.has(who),
      })),
      recording: phase === 'debrief' ? (record.playing?.clusters[cluster]?.recordingId ?? null) : null,
      ...scores.wall(cluster),
    })),
    question: session.questions.seenBy({ role: 'wall' }),
    shown:
      record.shown === undefined
        ? null
        : { ...record.shown, forMs: session.recordStore.wallMs() - record.shown.sinceMs, handedIn },
  }
}
