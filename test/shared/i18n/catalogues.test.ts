// Checks every catalogue in shared/i18n/locales. Other languages may fall back to English, but Spanish may not.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from '@messageformat/parser'
import type { Select } from '@messageformat/parser'
import { describe, expect, test } from 'vitest'
import { membersOf } from '#scripts/text/compile-catalogue.ts'
import type { Entry } from '#scripts/text/compile-catalogue.ts'
import { LOCALES_DIRECTORY, readLocales } from '#scripts/text/locales.ts'

type Token = Select['cases'][number]['tokens'][number]

const NAMES = 'Blackboard Brightspace Canvas Elle Jepsen Moodle Netsplit Paxos Raft ShiViz TrueTime'
const TECHNICAL_TERMS = 'ABD AppendEntries CheckQuorum compare-and-set CRDT FLP PreVote RequestVote'
const ABBREVIATIONS = 'BUSY CAP Esc GET Multi-Paxos OR-Set PACELC ReadIndex SLO matchIndex nextIndex no-op'
/** Terms that the Spanish text keeps as the papers have them. */
const LOANWORDS =
  'accept acceptor ack backoff ballot escrow fencing gossip learner livelock prepare proposer sequencer token'
const UNITS = 'min ms'
const SHARED_WORDS = 'bot chat demo error es no normal ok serializable vector'
/** A message that has no other words may be the same in both languages. */
const SAME_IN_BOTH_LANGUAGES = new Set(
  [NAMES, TECHNICAL_TERMS, ABBREVIATIONS, LOANWORDS, UNITS, SHARED_WORDS].join(' ').toLowerCase().split(' '),
)

/** Returns every message of an entry with its key. */
function messagesOf(entry: Entry, path: readonly string[] = []): [key: string, message: string][] {
  if (typeof entry === 'string') return [[path.join('.'), entry]]
  return membersOf(entry).flatMap(([key, member]) => messagesOf(member, [...path, key]))
}

/** Returns the text and the arguments that any case of a message prints. `count` is the argument behind `#`. */
function printedParts(tokens: readonly Token[], count = ''): { text?: string; argument?: string }[] {
  return tokens.flatMap(token => {
    if (token.type === 'content') return { text: token.value }
    if (token.type === 'octothorpe') return { argument: count }
    if (token.type === 'argument' || token.type === 'function') return { argument: token.arg }
    return token.cases.flatMap(branch => printedParts(branch.tokens, token.type === 'plural' ? token.arg : count))
  })
}

const printedArguments = (message: string): string[] =>
  printedParts(parse(message)).flatMap(({ argument }) => argument ?? [])

const needsTranslation = (message: string): boolean =>
  printedParts(parse(message))
    .flatMap(({ text }) => text?.toLowerCase().match(/\p{L}[\p{L}-]*\p{L}/gu) ?? [])
    .some(word => !SAME_IN_BOTH_LANGUAGES.has(word))

const { catalogues, problems } = readLocales()

test('every message, file and directory of every translation is usable', () => expect(problems).toEqual([]))

describe.each(catalogues)('the Spanish catalogue $name', ({ name, english, translations }) => {
  function readPairs(): { key: string; source: string; translation: string }[] {
    const spanish = new Map(messagesOf(JSON.parse(readFileSync(join(LOCALES_DIRECTORY, 'es', `${name}.json`), 'utf8'))))
    return messagesOf(english).map(([key, source]) => ({ key, source, translation: spanish.get(key) ?? '' }))
  }

  test('has every English message', () => {
    expect(translations.get('es')?.messageCount).toBeGreaterThan(0)
    expect(translations.get('es')?.missing).toEqual([])
  })

  test('leaves no message in English', () => {
    expect(readPairs().filter(({ source, translation }) => translation === source && needsTranslation(source))).toEqual(
      [],
    )
  })

  test('prints every argument that English prints', () => {
    const omitted = readPairs().flatMap(({ key, source, translation }) =>
      printedArguments(source)
        .filter(argument => !printedArguments(translation).includes(argument))
        .map(argument => `${key}: {${argument}}`),
    )
    expect(omitted).toEqual([])
  })
})

/** Second names for things that have one in "Names on screens" of docs/contributors/glossary.md. */
const RETIRED_NAMES = {
  en: /(?<!in )\bfacts?\b|(session|lesson) plan|\b(the|a|this|your|next) session\b(?! guarantee)|not tested yet|numbers of the round|nobody there|five sentences|(vote|read) request|wasteful|spot check|\bexercised\b|\bstages?\b|\bfog\b|\bincidents?\b|causes? of (safety )?violations/i,
  es: /\b(los|un|este) hechos?\b|plan(es)? de (la )?(sesión|lección)|sin poner a prueba|números de la ronda|nadie allí|cinco frases|ineficiente|\betapas?\b|\bniebla\b|\bincidentes?\b|causas? de violaciones|\bhojas?\b(?! de cálculo)/i,
}

test.each(Object.entries(RETIRED_NAMES))('no message in %s uses a retired name', (language, retired) => {
  const offending = catalogues.flatMap(({ name }) =>
    messagesOf(JSON.parse(readFileSync(join(LOCALES_DIRECTORY, language, `${name}.json`), 'utf8')))
      .filter(([, message]) => printedParts(parse(message)).some(({ text = '' }) => retired.test(text)))
      .map(([key, message]) => `${name} ${key}: ${message}`),
  )
  expect(offending).toEqual([])
})
