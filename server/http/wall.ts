import { NODE_IDS } from '../../shared/sim/model/types.ts'
import type { WallView } from '../../shared/wire/messages.ts'
import type { ClassSession } from '../class/class-session.ts'
import { fits } from '../infra/secrets.ts'
import { lobbyClusters, lobbyFields } from '../class/lobby.ts'

/** Whether a key opens the wall of a class: its own, the co-instructor's, or the host's secret. */
export function opensWall(session: ClassSession, key: string): boolean {
  const { keys } = session.record
  const known = [session.hostSecretHash, ...(keys === undefined ? [] : [keys.coHash, keys.wallHash])]
  return known.some(hash => fits(key, hash))
}

/** What the wall shows of a class now. Nobody's name or number is in it. A wall counts as somebody who watches. */
export function wallOf(session: ClassSession): WallView {
  session.residency.want('wall')
  const { record, round, here, scores } = session
  const { title, code, phase, paused, readback, speed, elapsedMs, durationMs } = lobbyFields(session)
  // The next mission may be chosen while the wall still shows the last round.
  const { scenario, level } = (phase === 'debrief' ? record.playing?.setUp : undefined) ?? record.setUp
  return {
    title,
    code,
    phase,
    round: record.round,
    scenario,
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
        : { ...record.shown, forMs: session.recordStore.wallMs() - record.shown.sinceMs, handedIn: null },
  }
}
