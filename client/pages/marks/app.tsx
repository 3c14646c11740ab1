import { useEffect, useState } from 'preact/hooks'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { HeldList } from '../../components/class/held-list.tsx'
import { MarksLink } from '../../components/class/marks-link.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { usePolled } from '../../components/hooks/use-polled.ts'
import { Notice, Segmented, TopBar, spaced } from '../../components/index.ts'
import type { Access } from '../../link/api/access.ts'
import { fetchClassWork } from '../../link/api/work.ts'
import { showAddress } from '../../link/page/history-entry.ts'
import { pathTo } from '../../link/page/paths.ts'
import { heldClass } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/marks.ts'
import { forgetPieceInAddress } from './piece-address.ts'
import type { Tab, TabProps } from './tab.ts'
import { tabs } from './tabs.ts'

const POLL_INTERVAL_MS = 3_000

const allTabs: Readonly<Record<string, Tab>> = tabs
const tabIds = Object.keys(allTabs)

/**
 * Returns the class in the URL with its stored secret. A browser without storage has the secret in the URL fragment.
 */
function accessInAddress(): Access | null {
  const code = parseClassCode(new URLSearchParams(location.search).get('class') ?? '')
  const key = code === null ? '' : (heldClass(code)?.secret ?? location.hash.slice(1))
  return code === null || key === '' ? null : { code, key }
}

/** Root of the grades page, where instructors review what a class has submitted. */
export function App() {
  const [access] = useState(accessInAddress)
  if (access !== null) return <OfClass access={access} />
  return (
    <div class="marks">
      <TopBar left={<b>{texts.title}</b>} />
      <main class="marks-plain">
        <h1>{texts.noKey.title}</h1>
        <p>{texts.noKey.description}</p>
        <HeldList page={pathTo('/host')} Beside={MarksLink} />
      </main>
    </div>
  )
}

function OfClass({ access }: { access: Access }) {
  const { value: work, trouble, refresh } = usePolled(fetchClassWork, access, POLL_INTERVAL_MS)
  const [tabId, setTabId] = useState(() => {
    const requested = new URLSearchParams(location.search).get('tab')
    return tabIds.find(id => id === requested) ?? tabIds[0] ?? ''
  })
  useEffect(() => {
    const address = new URL(location.href)
    address.searchParams.set('tab', tabId)
    showAddress(address)
  }, [tabId])
  return (
    <div class="marks">
      <TopBar
        left={
          <>
            <a
              class="marks-back"
              href={pathTo(`/host#${access.code}${heldClass(access.code) === undefined ? `.${access.key}` : ''}`)}
            >
              {texts.toClass}
            </a>
            <h1 class="marks-title">
              {texts.title} <span class="quiet">{work?.title}</span>{' '}
              <span class="mono quiet">{spaced(access.code)}</span>
            </h1>
          </>
        }
        right={
          <Segmented
            label={texts.tabs.label}
            value={tabId}
            onChange={id => {
              forgetPieceInAddress()
              setTabId(id)
            }}
            options={Object.entries(allTabs).map(([value, { label }]) => ({ value, label }))}
          />
        }
      />
      {trouble !== null && (
        <div class="marks-trouble" role="alert">
          <Notice kind="error">{trouble}</Notice>
        </div>
      )}
      <main class="marks-tab" aria-busy={work === null && trouble === null}>
        {work !== null && <OpenTab key={tabId} id={tabId} access={access} work={work} refresh={refresh} />}
      </main>
    </div>
  )
}

function OpenTab({ id, ...props }: TabProps & { id: string }) {
  // Wrap the component in an object: a state setter would call a bare function.
  const loaded = useLoaded(() => allTabs[id]?.load().then(Shown => ({ Shown })), [id])
  return loaded === null ? null : <loaded.Shown {...props} />
}
