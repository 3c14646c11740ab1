import { useEffect, useState } from 'preact/hooks'

// Imported through the index: a module shared only by this page and the start page would become an extra chunk for the
// start page to load.
import { DescriptionList, LanguageButtons, SiteHeader, formatClassCode } from '../../components/index.ts'
import { ClassRetentionPanel } from '../../components/class/class-retention.tsx'
import { fetchRetentionPolicy } from '../../api/retention.ts'
import { removeSavedClass, loadSavedClasses } from '../../storage/saved-classes.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/privacy'
import { isClassCode } from '#shared/classroom/class-code.ts'
import type { RetentionPolicy } from '#shared/wire/retention.ts'
import { SignOutButton } from '../../components/identity/sign-out.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'

const { server, until, who, browser } = texts

/**
 * Explains what data is stored, where, for how long, and who can see it. Instructors can also manage their own classes
 * here.
 */
export function PrivacyPage() {
  const response = useLoaded(fetchRetentionPolicy, [])
  const retention = response?.ok === true ? response.value : null
  return (
    <div class="privacy">
      <SiteHeader
        homeClass="privacy-home"
        right={
          <>
            <LanguageButtons />
            <SignOutButton countsRecordings />
          </>
        }
      />
      <main>
        <h1>{texts.pageTitle}</h1>
        <p class="privacy-lead">{texts.lead}</p>
        <div class="privacy-parts">
          <section>
            <h2>{server.title}</h2>
            <DescriptionList
              items={[
                server.name,
                server.list,
                server.rounds,
                server.puzzles,
                server.challenges,
                server.work,
                server.address,
              ]}
            />
          </section>
          <section>
            <h2>{until.title}</h2>
            {retention !== null && <RetentionRule policy={retention} />}
            <p>{until.instructor}</p>
            <p>{until.earlyDeletion}</p>
            <p>{until.backups}</p>
          </section>
          <section>
            <h2>{who.title}</h2>
            <ul>
              {[who.instructor, who.work, who.you, who.recording, who.links, who.owner].map(text => (
                <li key={text}>{text}</li>
              ))}
            </ul>
          </section>
          <section>
            <h2>{browser.title}</h2>
            <p>{browser.description}</p>
            <ul>
              {browser.storedItems.map(text => (
                <li key={text}>{text}</li>
              ))}
            </ul>
            <p>{browser.forget}</p>
          </section>
        </div>
        <SavedClasses />
      </main>
    </div>
  )
}

function RetentionRule({ policy: { onlyIfEmpty, retentionDays, workRetentionDays } }: { policy: RetentionPolicy }) {
  const days = texts.days({ days: retentionDays })
  if (onlyIfEmpty)
    return (
      <>
        <p>
          <b>{until.never}</b>
        </p>
        <p>{until.onlyEmpty({ days })}</p>
      </>
    )
  return (
    <>
      <p>
        <b>{until.description({ days })}</b> {until.use}
      </p>
      {workRetentionDays > retentionDays && <p>{until.withWork({ days: texts.days({ days: workRetentionDays }) })}</p>}
      <p>{until.back}</p>
      <p>{until.longer}</p>
    </>
  )
}

/** Lists the classes whose secrets this browser holds, expanding the one named in the URL fragment. */
function SavedClasses() {
  const [classes, setClasses] = useState(loadSavedClasses)
  const [openCode, setOpenCode] = useState(() => (isClassCode(location.hash.slice(1)) ? location.hash.slice(1) : ''))
  const [statusText, setStatusText] = useState('')
  // Scroll to the class in the fragment. The browser cannot, because the element has only just been rendered.
  useEffect(() => {
    if (openCode !== '') document.getElementById(openCode)?.scrollIntoView()
  }, [])
  if (classes.length === 0 && statusText === '') return null
  return (
    <section class="privacy-classes">
      <h2>{texts.classes.title}</h2>
      <p role="status">{statusText}</p>
      {classes.length > 0 && <p>{texts.classes.description}</p>}
      {classes.map(({ code, secret, title }) => (
        <details
          key={code}
          id={code}
          open={openCode === code}
          onToggle={event => {
            if (event.currentTarget.open) setOpenCode(code)
            else if (openCode === code) setOpenCode('')
          }}
        >
          <summary>
            {title !== code && <b>{title}</b>} <span class="mono">{formatClassCode(code)}</span>
          </summary>
          {openCode === code && (
            <ClassRetentionPanel
              access={{ code, key: secret }}
              onDeleted={() => {
                removeSavedClass(code)
                setClasses(loadSavedClasses())
                setStatusText(texts.classes.gone({ title }))
              }}
            >
              <p role="status">{common.rounds.deleted}</p>
            </ClassRetentionPanel>
          )}
        </details>
      ))}
    </section>
  )
}
