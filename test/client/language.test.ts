import { describe, expect, test } from 'vitest'
import { pickLanguage } from '#client/boot/language.ts'
import { spreadsheetLocale } from '#client/model/spreadsheet-locale.ts'

const TAGS = ['en', 'es', 'pt-BR', 'pt-PT', 'sr', 'zh-Hans', 'zh-Hant']

describe('language selection', () => {
  test.each([
    [['es', null, 'en-GB'], 'es'],
    [[null, 'es', 'en'], 'es'],
    [[null, null, 'es-AR', 'en'], 'es'],
    [[null, null, 'fr', 'de-DE'], 'en'],
    [['xx', undefined, 'ES-mx'], 'es'],
    [['C', '', 'es_ES.UTF-8'], 'es'],
    [['zh-TW'], 'zh-Hant'],
    [['zh-HK'], 'zh-Hant'],
    [['zh'], 'zh-Hans'],
    [['pt_PT'], 'pt-PT'],
    [['sr-Latn', 'es'], 'es'],
    [[], 'en'],
  ] as const)('given %j, chooses %s', (preferences, language) => expect(pickLanguage(preferences, TAGS)).toBe(language))

  test.each([
    ['es', ['en-US'], 'es'],
    ['es', ['en-US', 'es-MX'], 'es-MX'],
    ['en', ['de-DE', 'en'], 'de-DE'],
    ['en', ['en-US@posix'], 'en-US'],
  ] as const)('in %s with browser languages %j, formats spreadsheets for %s', (pageLanguage, preferences, locale) =>
    expect(spreadsheetLocale(pageLanguage, preferences)).toBe(locale),
  )
})
