import { useEffect, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { OPEN_CLASS_KEY_LENGTH_MAX, TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { Button, FogPanel, Form, Notice, TopBar } from '../../../components/index.ts'
import { ChoiceField } from '../../../components/choice-field.tsx'
import { SavedClassList } from '../../../components/class/saved-class-list.tsx'
import { GradesLink } from '../../../components/class/grades-link.tsx'
import { createClass, OpenClassKeyError } from '../../../api/classes.ts'
import { ForgetClassButton } from '../../../components/class/instructor-link.tsx'
import { saveClass } from '../../../storage/saved-classes.ts'
import { parseInstructorHash } from '../../../navigation/instructor-hash.ts'
import { texts } from '#text/instructor'
import { texts as privacy } from '#text/privacy'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { linkedLessonFragment } from '../lesson/plan-link.ts'
import { lastDeletedTitle } from './class-actions.tsx'
import { loadedPlan } from '../faults/plans.ts'
import { pathTo } from '../../../navigation/paths.ts'
import { enterClass } from '../state/class-secret.ts'
import { InputField } from '../../../components/input-field.tsx'

const newKeyCommand = (code: string): string => `netsplit classes new-key ${code}`

/** Start page: opens a new class or returns to an existing one. */
export function OpenClassPage({ onGradedClass }: { onGradedClass: () => void }) {
  const [title, setTitle] = useState('')
  const [isGraded, setIsGraded] = useState<boolean | null>(null)
  /** The typed key for opening classes, or null as long as the server has not asked for one. */
  const [key, setKey] = useState<string | null>(null)
  const keyField = useRef<HTMLInputElement>(null)
  useEffect(() => keyField.current?.focus(), [key === null])
  const [busy, setBusy] = useState(false)
  const [errorText, setErrorText] = useState<string | null>(null)
  const submit = async (): Promise<void> => {
    if (busy || isGraded === null) return
    setBusy(true)
    setErrorText(null)
    try {
      const name = title.trim() || texts.open.defaultName
      const newClass = await createClass(name, isGraded, key?.trim())
      saveClass({ ...newClass, title: name })
      if (isGraded) onGradedClass()
      enterClass(newClass.code, newClass.secret)
    } catch (error) {
      if (error instanceof OpenClassKeyError && key === null) setKey('')
      else setErrorText(error instanceof Error ? error.message : String(error))
    }
    setBusy(false)
  }
  return (
    <CardPage title={texts.open.title}>
      <p class="quiet">{texts.open.description}</p>
      <Form onSubmit={() => void submit()}>
        <InputField
          label={texts.open.field}
          value={title}
          placeholder={texts.open.defaultName}
          maxLength={TITLE_LENGTH_MAX}
          onInput={setTitle}
        />
        <ChoiceField
          question={texts.open.graded.question}
          value={isGraded}
          onChange={setIsGraded}
          options={[
            { value: true, ...texts.open.graded.yes },
            { value: false, ...texts.open.graded.no },
          ]}
        />
        {key !== null && (
          <InputField
            label={texts.open.keyField}
            ref={keyField}
            class="field mono"
            type="password"
            autocomplete="off"
            aria-describedby="open-class-key-hint"
            value={key}
            maxLength={OPEN_CLASS_KEY_LENGTH_MAX}
            onInput={setKey}
          />
        )}
        {key !== null && (
          <p class="quiet" id="open-class-key-hint">
            {texts.open.keyHint}
          </p>
        )}
        <Button kind="primary" type="submit" iconAfter="right">
          {texts.open.button}
        </Button>
      </Form>
      <PendingPlanNotice />
      {linkedLessonFragment.value !== null && <Notice kind="info">{lessonPlanText.choose.comesAlong}</Notice>}
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {lastDeletedTitle.value !== null && (
        <Notice kind="info">{privacy.classes.gone({ title: lastDeletedTitle.value })}</Notice>
      )}
      <ClassList />
      <p>
        <a href={pathTo('/privacy')}>{privacy.retention.more}</a>
      </p>
    </CardPage>
  )
}

/** Lists the classes whose keys this browser holds, each with its grades and a way to forget it. */
function ClassList() {
  const [, forceRender] = useState({})
  return (
    <SavedClassList
      renderExtra={saved => (
        <>
          <GradesLink {...saved} /> <ForgetClassButton {...saved} onForgotten={() => forceRender({})} />
        </>
      )}
    />
  )
}

/** Announces a fault plan from the URL that will be used once a class is opened. */
function PendingPlanNotice() {
  const pending = loadedPlan.value
  return pending === null ? null : (
    <Notice kind={pending.plan === null ? 'error' : 'info'}>
      {pending.plan === null ? pending.error : texts.plans.comesAlong({ title: pending.plan.title })}
    </Notice>
  )
}

/** Asks for the instructor link of a class whose secret this browser does not have. */
export function MissingSecretPage({ code }: { code: string }) {
  const [input, setInput] = useState('')
  const [isInvalid, setIsInvalid] = useState(false)
  const submit = (): void => {
    const parsed = parseInstructorHash(input.slice(input.lastIndexOf('#') + 1).trim())
    if (parsed === null || parsed.secret === null) {
      setIsInvalid(true)
      return
    }
    enterClass(parsed.code, parsed.secret)
  }
  return (
    <CardPage title={texts.noSecret.title}>
      <p>
        {texts.noSecret.classOf} <b class="mono">{code}</b>. {texts.noSecret.description}
      </p>
      <Form onSubmit={submit}>
        <InputField
          label={texts.noSecret.field}
          class="field mono"
          type="password"
          autocomplete="off"
          value={input}
          onInput={value => {
            setInput(value)
            setIsInvalid(false)
          }}
        />
        <Button kind="primary" type="submit">
          {texts.noSecret.button}
        </Button>
      </Form>
      {isInvalid && <Notice kind="error">{texts.noSecret.wrong}</Notice>}
      <p class="quiet">
        {texts.noSecret.lost} <code translate={false}>{newKeyCommand(code)}</code>
      </p>
      <ClassList />
      <p>
        <a href={pathTo('/instructor')}>{texts.noSecret.another}</a>
      </p>
    </CardPage>
  )
}

function CardPage({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <div class="instructor-open">
      <TopBar />
      <FogPanel>
        <main class="instructor-card">
          <h1>{title}</h1>
          {children}
        </main>
      </FogPanel>
    </div>
  )
}
