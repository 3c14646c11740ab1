import { CopyableLink } from '../../components/class/copy-link.tsx'
import { QrCode } from '../../components/class/qr-code.tsx'
import { Dialog } from '../../components/dialog.tsx'
import { seatUrl } from '../../navigation/seat-urls.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { texts } from '#text/play'

/** Shows a student without a personal link the link that takes their seat to another device. */
export function SeatLinkDialog({ game, onClose }: { game: StudentSession; onClose: () => void }) {
  const t = texts.seatLink
  const url = location.origin + seatUrl(game.code, { name: game.name.value, token: game.token() })
  return (
    <Dialog name="seat-link" title={t.open} onClose={onClose}>
      <p>{t.note}</p>
      <CopyableLink label={t.label} url={url} />
      <QrCode text={url} sizePx={200} label={t.label} />
    </Dialog>
  )
}
