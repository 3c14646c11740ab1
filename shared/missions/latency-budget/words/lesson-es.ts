import type { Lesson } from '../../../sim/model/view/screen.ts'
import { TRADE } from '../figures/trade.ts'

export const lesson: Lesson = {
  brief:
    'Un cliente quiere una página. Tiene tres partes, y cada parte la tienen dos compañeros. Las ventanillas cierran a ratos, y una página tarda tanto como su parte más lenta. Cada página entera gana uno; si es rápida, el cliente vuelve antes. Tu presupuesto: 30 s por página. Ir más rápido siempre tiene un precio.',
  ruleCard: {
    title: 'Reglas de la página',
    rules: [
      { strong: 'Dos tienen cada parte.', rest: 'Pídela a uno. Si tarda, pídela al otro: una petición de respaldo.' },
      { strong: 'Una ventanilla cierra', rest: time => `${time('closedMs')} de vez en cuando. No avisa a nadie.` },
      { strong: 'Entera es entera.', rest: 'Solo gana una página entera. Si falta una parte, dilo.' },
      { strong: 'Nadie se va sin respuesta.', rest: 'Antes de eso, responde en parte.' },
      { strong: '¿Fila llena? Di ocupado.', rest: 'Así el compañero puede pedir a otro.' },
      {
        strong: time => `El presupuesto: ${time('budgetMs')}.`,
        rest: 'Cúmplelo en 4 páginas de 5. En L3, en 99 de 100: el p99.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Que miren antes de tocar nada. Casi todas las páginas son rápidas. Señala las pocas de la derecha.',
      question: 'Cada ventanilla cierra un octavo del tiempo. ¿Cuántas páginas dan con una cerrada?',
      answers: ['Una de 24', 'Una de 8', 'Cerca de una de 3', 'Casi todas'],
    },
    { atMs: 10_000, cue: 'Haz lento un nodo. ¿Los clientes de quién lo notan?', faultType: 'slow-node' },
    {
      atMs: 100_000,
      cue: 'Retrasa mucho unos pocos mensajes. El p50 apenas se mueve. Que cada grupo cambie un número cada vez.',
      faultType: 'latency',
      question: '¿Cuándo conviene pedir al otro compañero?',
      answers: [
        'Enseguida',
        'Cuando la parte tarda más que la mayoría',
        'Justo antes de que el cliente se vaya',
        'Nunca',
      ],
    },
    {
      atMs: 200_000,
      cue: 'Pierde unos pocos mensajes. Para quien espera, perdido y lento son iguales.',
      faultType: 'loss',
    },
    {
      atMs: 260_000,
      cue: 'Cinco nodos en L3, tiempos en segundos. Pedir pronto es bueno, hasta que tantas peticiones llenan las filas.',
      table: { head: ['al otro tras', 'fila', 'p99', 'peticiones', 'páginas por minuto'], rows: TRADE },
    },
  ],
  questions: [
    {
      question: 'Una página tiene tres partes. Puede tardar una página de 100. ¿Cuántas veces puede tardar cada parte?',
      facts: 'p99',
      answers: ['Una vez de 100', 'Una vez de 300', 'Tres veces de 100', 'Nunca'],
    },
    {
      question:
        'Dynamo pregunta a todas las copias y sigue con las primeras respuestas, para bajar su p99,9. ¿Qué le cuesta?',
      facts: 'asks',
      answers: ['Nada', 'Trabajo cuyo resultado nadie usa', 'Respuestas en parte', 'Un plazo más largo'],
    },
    {
      question:
        'Un productor de Kafka con el búfer lleno hace esperar a quien lo llama, y luego falla. ¿Qué hizo ese papel en tu ronda?',
      facts: 'short-line',
      answers: ['Decir ocupado', 'Pedir al otro', 'Responder en parte', 'Nada lo hizo'],
    },
    {
      question:
        'Un cortacircuitos deja de pedir a quien falla una y otra vez. ¿Qué habría ahorrado ante una ventanilla cerrada?',
      facts: 'bounded-wait',
      answers: ['La espera de la primera página', 'La espera de las páginas siguientes', 'Nada'],
    },
    {
      question: '¿Qué parte podría omitir una tienda, y qué hay que decir al cliente?',
      facts: 'whole-means-whole',
      answers: ['Cualquiera, y nada', 'La foto, y que falta', 'Los precios, y nada', 'Ninguna'],
    },
  ],
  glossary: {
    'latencia de cola': 'Las esperas de los pocos con peor suerte. Un promedio las esconde.',
    p50: 'La mitad de las respuestas llega en este tiempo.',
    p99: '99 de 100 respuestas llegan en este tiempo. Para medirlo hacen falta cientos de respuestas.',
    presupuesto:
      'Cuánto puede tardar una página, y cuántas veces puede pasarse. Los fallos se suman: para 1 página de 100, cada parte puede fallar 1 vez de 300.',
    'petición de respaldo':
      'La misma pregunta a una segunda copia, solo cuando la primera tarda (hedged request; Dean y Barroso, 2013). Vale la primera respuesta.',
    contrapresión: 'Un nodo lleno lo dice, y quienes le piden frenan o van a otro.',
    cortacircuitos: 'Tras muchos fallos corta un rato las llamadas a un compañero. Luego deja pasar una de prueba.',
    degradar: 'Dar menos en vez de nada, y decirlo: una página sin una de sus partes.',
  },
}
