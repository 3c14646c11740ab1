import { useEffect, useState } from 'preact/hooks'
import type { ClientTally } from '#shared/seat/client-tally.ts'
import { texts } from '#text/play'
import type { SeatState } from '../../model/student/student-types.ts'
import { playSound } from '../../sound/index.ts'
import { ClientGlyph } from './decision-card.tsx'

const VISIBLE_MS = 12_000

interface ComplaintStripProps {
  seat: SeatState
  complaints: ClientTally['complaints']
  isReadOnly: boolean
}

/**
 * Shows the latest complaint along the top of the board, which makes room for it. It stays for a while on the node's
 * clock and also on the page's, because a student can pause the round or skip ahead. The room remains afterwards,
 * so that the board's handles do not move with every complaint.
 */
export function ComplaintStrip({ seat: { mission, self, level }, complaints, isReadOnly }: ComplaintStripProps) {
  const count = complaints?.count ?? 0
  const [readCount, setReadCount] = useState(count)
  const isUnread = !isReadOnly && count > readCount
  useEffect(() => {
    if (isUnread && level !== 'L3') playSound('glass')
    const timer = setTimeout(() => setReadCount(count), VISIBLE_MS)
    return () => clearTimeout(timer)
  }, [count])
  const isVisible = complaints !== undefined && (isUnread || self.clockMs - complaints.atMs < VISIBLE_MS)
  return (
    <div class={count > 0 ? 'complaint has-room' : 'complaint'} role="status">
      {isVisible && (
        <p key={count}>
          <ClientGlyph />
          <span>
            {texts.complaint} <q>{mission.view.describeComplaint(complaints.latest)}</q>
          </span>
        </p>
      )}
    </div>
  )
}
