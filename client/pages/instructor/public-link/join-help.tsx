// The dialog "Students cannot connect?". It leads from the commands of a tunnel to a public link that has been checked.

import { useState } from 'preact/hooks'
import { formatByCode } from '#shared/i18n/message.ts'
import { PUBLIC_LINK_HOURS } from '#shared/wire/public-link.ts'
import type { PublicLinkStatus } from '#shared/wire/public-link.ts'
import { texts as instructorTexts } from '#text/instructor'
import { texts } from '#text/public-link'
import { Emphasis } from '../../../components/emphasis.tsx'
import { Button, Dialog, NewTabLink, Notice } from '../../../components/index.ts'
import { getJoinBaseUrl, publicLinkStatus, serverUrls, stripProtocol } from '../../../link/api/origins.ts'
import { readLinkSecret, setPublicLinkOpen } from '../../../link/api/public-link.ts'
import { pathTo } from '../../../link/page/paths.ts'
import type { SessionProps } from '../state/session.ts'
import { useWindowEvent } from '../../../components/hooks/use-window-event.ts'
import { TunnelSteps } from './tunnel-steps.tsx'
import './join-help.css'

/** Maximum number of alternative addresses listed, in case the first is unreachable. */
const OTHER_URLS_MAX = 2

export function JoinHelpDialog({ session, lobby }: SessionProps) {
  const status = publicLinkStatus.value
  const otherUrls = status?.link ? [] : serverUrls.value.slice(1, 1 + OTHER_URLS_MAX)
  return (
    <Dialog
      name="join-help"
      title={status?.link ? texts.title : instructorTexts.join.trouble}
      onClose={session.closeSheet}
    >
      {otherUrls.length > 0 && <p>{texts.others({ hostnames: otherUrls.map(stripProtocol).join(', ') })}</p>}
      {status?.link === null && (
        <>
          <p>{texts.why({ port: String(status.port) })}</p>
          <TunnelSteps {...status} />
        </>
      )}
      {status?.link && <LinkControls session={session} lobby={lobby} status={status} link={status.link} />}
      <p class="quiet">
        {texts.preflight}{' '}
        <NewTabLink href={pathTo('/preflight')}>{`${stripProtocol(getJoinBaseUrl())}/preflight`}</NewTabLink>
      </p>
    </Dialog>
  )
}

interface LinkControlsProps extends SessionProps {
  status: PublicLinkStatus
  link: NonNullable<PublicLinkStatus['link']>
}

/** Opens and closes the link, and says what its latest check found. */
function LinkControls({ session, lobby, status, link: { url, open, isTaken, isPermanent } }: LinkControlsProps) {
  const [errorText, setErrorText] = useState<string | null>(null)
  const [hasSecret, setHasSecret] = useState(readLinkSecret() !== '')
  const [isConfirming, setConfirming] = useState(false)
  // The instructor may open the address with the secret, in this tab or another, while the dialog is open.
  const update = (): void => {
    setErrorText(null)
    setHasSecret(readLinkSecret() !== '')
  }
  useWindowEvent('hashchange', update)
  useWindowEvent('storage', update)
  async function toggle(): Promise<void> {
    const mustAsk = open !== null && !isConfirming && (lobby.here > 0 || lobby.phase === 'round')
    setConfirming(mustAsk)
    if (!mustAsk) setErrorText(await setPublicLinkOpen({ code: session.code, key: session.secret }, open === null))
  }
  if (open === null && !hasSecret) return <p role="status">{texts.secretRequired}</p>
  const values = { hostname: stripProtocol(url), port: String(status.port) }
  return (
    <>
      {open === null ? (
        <p>
          <Emphasis text={texts.closed({ ...values, title: lobby.title })} /> {isTaken && texts.taken}
        </p>
      ) : open.failure === null ? (
        <p role="status">
          <Emphasis text={open.isVerified ? texts.working(values) : texts.checking(values)} />
        </p>
      ) : (
        <>
          <Notice kind="error">{formatByCode(texts.failure, { ...open.failure, ...values })}</Notice>
          <p>{texts.retrying}</p>
          <details>
            <summary>{texts.commands}</summary>
            <TunnelSteps {...status} />
          </details>
        </>
      )}
      {!open?.failure && (
        <ul class="join-help-facts">
          <li>{texts.closes({ hours: PUBLIC_LINK_HOURS })}</li>
          {isPermanent && <li>{texts.personal}</li>}
          <li>{texts.privacy}</li>
          {(lobby.admission ?? 'open') === 'open' && <li>{texts.strangers}</li>}
        </ul>
      )}
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {isConfirming && <p role="alert">{texts.confirmClose}</p>}
      <div class="instructor-row">
        {open?.isVerified === true && (
          <Button kind="primary" onClick={session.closeSheet}>
            {texts.done}
          </Button>
        )}
        <Button kind={open === null ? 'primary' : 'plain'} onClick={() => void toggle()}>
          {open === null ? texts.open : isConfirming ? texts.closeAnyway : texts.close}
        </Button>
      </div>
    </>
  )
}
