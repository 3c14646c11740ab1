import { Icon, QrCode, spaced } from '../../../components/index.ts'
import { bare, isLocal, joinUrl, origins, ownAddress } from '../../../link/api/origins.ts'
import { texts as directTexts } from '../../../texts/direct.ts'
import { texts } from '../../../texts/host.ts'
import type { Session } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { StorageWarning } from '../../../components/class/held-list.tsx'

/** Maximum number of alternative addresses listed, in case the first is unreachable. */
const OTHER_ORIGINS_MAX = 2

/** Shows the join address, class code and QR code, large enough to project. */
export function JoinPanel({ session }: { session: Session }) {
  const { code } = session
  const projectorKey = session.links.value?.projector
  const [first = ownAddress(), ...others] = origins.value
  const [open, address, type] = texts.join.open(bare(first))
  const preflight = `${bare(first)}/preflight`
  return (
    <section class="join-panel" aria-label={texts.join.label}>
      <StorageWarning />
      <p class="join-at">
        {open} <b class="mono">{address}</b> {type}
      </p>
      <p class="join-code mono" aria-label={texts.join.code([...code].join(' '))}>
        {spaced(code)}
      </p>
      <QrCode text={joinUrl(code)} sizePx={216} label={texts.join.camera} />
      {projectorKey !== undefined && (
        <a class="button button-plain" href={pathTo(`/wall#${code}.${projectorKey}`)} target="_blank" rel="noreferrer">
          <Icon name="expand" />
          <span>{directTexts.share.openProjector}</span>
        </a>
      )}
      {others.length > 0 && (
        <p class="join-local" role="note">
          {texts.join.others(others.slice(0, OTHER_ORIGINS_MAX).map(bare).join(', '))}
        </p>
      )}
      <p class="join-local">
        {texts.join.trouble}{' '}
        <a class="link" href={pathTo('/preflight')} target="_blank" rel="noopener">
          {preflight}
        </a>
      </p>
      {isLocal(new URL(first).hostname) && (
        <p class="join-local" role="note">
          {texts.lobby.local}
        </p>
      )}
    </section>
  )
}
