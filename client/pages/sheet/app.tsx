import { useEffect, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { EarlierVersionsButton } from '../../components/sheets/earlier-versions.tsx'
import { Notice } from '../../components/notice.tsx'
import { replaceUrl } from '../../storage/history-entry.ts'
import { pathTo } from '../../navigation/paths.ts'
import { sheetPath } from '../../navigation/sheet-address.ts'
import { texts } from '#text/sheet'
import type { ParsedSheetAddress, OpenedSheet, SheetUser, NoResponse } from './open-sheet.ts'
import { SheetPageFrame } from './frame.tsx'
import { SheetList } from './list.tsx'
import { identifyUser, openSheet } from './open-sheet.ts'
import { SheetPage } from './sheet-page.tsx'
import { SignInNotice } from '../../components/identity/sign-in.tsx'

const RETRY_DELAY_MS = 5_000

async function loadPage(
  address: ParsedSheetAddress,
): Promise<{ kind: 'ready'; user: SheetUser; sheet: OpenedSheet | null } | NoResponse> {
  const user = await identifyUser(address.code)
  if (user.kind === 'unanswered') return user
  const sheet = address.sheet === undefined ? null : await openSheet(address.sheet, address, user)
  if (sheet?.kind === 'unanswered') return sheet
  // Pin the occasion (the round or homework that the worksheet belongs to) in the URL, so that a reload opens the same
  // submission even after further rounds.
  if (sheet?.occasion) replaceUrl(sheetPath({ ...address, occasion: sheet.occasion }))
  return { kind: 'ready', user, sheet }
}

/** Explains why work cannot be submitted although the URL names a class. */
function NotInClassNotice({ user, code = '' }: { user: SheetUser; code: string | undefined }) {
  if (user.kind === 'student' || user.reason === 'no-class') return null
  if (user.reason === 'needs-link') return <Notice kind="error">{user.text}</Notice>
  if (user.reason === 'erased') return <Notice kind="error">{texts.alone.erased}</Notice>
  return user.reason === 'unknown' ? (
    <Notice kind="error">{texts.alone.unknown}</Notice>
  ) : (
    <Notice kind="error" action={<a href={pathTo(`/?code=${code}`)}>{texts.alone.join}</a>}>
      {texts.alone.noSeat({ code })}
    </Notice>
  )
}

/** `/sheet`: one worksheet, or the list of all worksheets. */
export function App({ address }: { address: ParsedSheetAddress }) {
  const [retryCount, setRetryCount] = useState(0)
  const loaded = useLoaded(() => loadPage(address), [retryCount])
  const retryButton = <Button onClick={() => setRetryCount(retryCount + 1)}>{texts.again}</Button>
  useEffect(() => {
    const timer =
      loaded?.kind === 'unanswered' && loaded.isTransient
        ? setTimeout(() => setRetryCount(retryCount + 1), RETRY_DELAY_MS)
        : undefined
    return () => clearTimeout(timer)
  }, [loaded])
  if (loaded?.kind !== 'ready')
    return (
      <SheetPageFrame left={<b>{texts.sheet}</b>}>
        <div class="sheet-list">
          <h1>{texts.sheet}</h1>
          <Notice kind={loaded === null ? 'info' : 'error'} action={loaded !== null && retryButton}>
            {loaded?.reason ?? texts.loading}
          </Notice>
        </div>
      </SheetPageFrame>
    )
  const { user, sheet } = loaded
  const summary = sheet?.store.summary.value
  const notice = <NotInClassNotice user={user} code={address.code} />
  return sheet === null ? (
    <SheetList user={user} address={address}>
      {address.unknownSheet !== undefined && (
        <Notice kind="error">{texts.unknown({ name: address.unknownSheet })}</Notice>
      )}
      {notice}
    </SheetList>
  ) : (
    <SheetPage
      classTitle={user.kind === 'student' ? user.own.title : ''}
      sheet={sheet}
      address={address}
      name={user.kind === 'student' ? user.own.student.name : ''}
    >
      {notice}
      <SignInNotice />
      {user.kind === 'student' && summary?.hasHistory === true && (
        <EarlierVersionsButton access={user.access} piece={{ item: summary.item }} />
      )}
      {sheet.isRoundUnavailable && sheet.store.work.value.from === null && (
        <Notice kind="error" action={retryButton}>
          {texts.roundLost}
        </Notice>
      )}
    </SheetPage>
  )
}
