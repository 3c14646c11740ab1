// "See as a node". The page loads this module on demand, because it brings the student's screen and its styles.

import { computed } from '@preact/signals'
import { useEffect, useMemo } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createReadOnlySession } from '../../../model/student/read-only-session.ts'
import { ScaledScreen } from '../../../screens/round/scaled-screen.tsx'
import '../../../screens/style/round-screen.css'
import type { ClusterProps } from '../state/session.ts'
import { theme } from '../../../model/theme.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const POLL_INTERVAL_MS = 500
/** Stands for the student at the viewed seat, which a bot may be playing. */
const VIEWED_STUDENT_ID = 'viewed'

/** Returns the lobby with only this cluster, and a seat for the viewer. A bot-only node has no seat of its own. */
const withViewedSeat = (lobby: LobbyView, cluster: number, node: string): LobbyView => ({
  ...lobby,
  clusters: lobby.clusters.slice(cluster, cluster + 1).map(({ name, seats }) => ({
    name,
    seats: seats.some(seat => seat.node === node)
      ? seats.map(seat => (seat.node === node ? { ...seat, student: VIEWED_STUDENT_ID } : seat))
      : [...seats, { node, student: VIEWED_STUDENT_ID, name: '', here: false, playedBy: 'bot' }],
  })),
})

interface NodeScreenProps extends ClusterProps {
  mission: Mission
  node: string
}

/**
 * Shows the board and the card that a node's student sees. It polls the server for the node's state, which cannot be
 * derived from the facts.
 */
export function NodeScreen({ session, lobby, mission, cluster: { cluster, nodes }, node }: NodeScreenProps) {
  const seat = nodes.indexOf(node)
  const game = useMemo(() => {
    const seated = computed(() => withViewedSeat(session.link.lobby.value ?? lobby, cluster, node))
    return createReadOnlySession(mission, seated, VIEWED_STUDENT_ID, classTimeMs, () => performance.now())
  }, [cluster, seat])
  useEffect(() => {
    const poll = (): void => session.link.inspectNode(cluster, seat)
    poll()
    const timer = setInterval(poll, POLL_INTERVAL_MS)
    return () => {
      clearInterval(timer)
      game.close()
    }
  }, [game])
  const inspected = session.round.value?.inspectedNode.value
  useEffect(() => {
    if (inspected?.cluster === cluster && inspected.seat === seat) game.student.handlers.self(inspected.snapshot)
  }, [game, inspected])
  return <ScaledScreen game={game} lobby={lobby} theme={theme.value} />
}
