import type { english } from './en.ts'

export const spanish: typeof english = {
  definition: {
    idea: ['Cada nodo falla por separado y ve una parte.', 'Juntos ofrecen un solo servicio.'],
    speakerNotes: 'Ningún nodo conoce el estado global. Cada uno conoce solo su estado y los mensajes que ha recibido.',
    question: 'Un programa con dos hilos en un portátil. ¿Es distribuido?',
    answer:
      'No. Los hilos comparten memoria y fallan juntos. Dos programas que solo se envían mensajes, y pueden caerse por separado, son un sistema distribuido, incluso en un portátil.',
    vote: {
      options: ['Sí: dos cosas corren a la vez', 'No', 'Solo si el portátil tiene dos núcleos'],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Muchos ordenadores son un ordenador grande.',
        reply: 'Un ordenador grande se para entero. Aquí se para una parte, y el resto debe seguir.',
      },
      {
        response: 'Los núcleos de un procesador también se envían mensajes.',
        reply: 'Cierto, pero el hardware se lo oculta a tu programa. Una red, no.',
      },
    ],
    sources: { 'lamport-1978': 'sección inicial' },
    summary:
      'Cinco nodos; cada uno ve solo su entorno. C se ha caído y E está en pausa. Hay dos mensajes en tránsito, y un cliente espera en A.',
    labels: { buy: 'un libro', client: 'cliente', crashed: 'caído', paused: 'en pausa' },
  },
  illusions: {
    idea: ['Memoria rápida, un reloj, un orden, sin fallos:', 'una red no te da nada de eso.'],
    speakerNotes:
      'Un programa local da por hechas las cuatro cosas. En una red, los mensajes se retrasan, se desordenan o se pierden, los relojes difieren y los nodos fallan por separado.',
    question: 'Un programa lee x. Ahora x está en otra máquina. ¿Qué puede salir mal?',
    answer:
      'El valor puede llegar tarde, estar obsoleto al llegar, o no llegar nunca. La red puede retrasar o perder un mensaje, y x puede cambiar mientras su valor viaja.',
    vote: {
      options: [
        'Solo puede llegar tarde',
        'Puede llegar tarde u obsoleto, pero llega',
        'Puede llegar tarde u obsoleto, o no llegar',
        'Nada, si usamos TCP',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Nuestra red es rápida.',
        reply: 'Casi siempre. Un diseño debe sobrevivir también a las otras veces.',
      },
      {
        response: 'TCP lo arregla.',
        reply:
          'TCP retransmite y ordena los bytes de una conexión. No puede decirte si el otro programa hizo el trabajo.',
      },
    ],
    sources: { 'waldo-1994': '', 'saltzer-1984': 'sobre TCP' },
    summary:
      'Izquierda: una máquina tiene el nodo A y el valor x. Derecha: A está solo en su máquina y pide x por la red, que está en la máquina de B.',
    labels: { one: 'Una máquina', two: 'Dos máquinas', network: 'red' },
  },
}
