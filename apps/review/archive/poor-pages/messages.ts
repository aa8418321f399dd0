// Messages about poorly read pages and the next step for them.
import { counted } from '#apps/review/frame/counted.ts';
import { defineMessages } from '#apps/review/frame/language.tsx';

export const poorPageMessages = defineMessages({
  en: {
    poor: (count: number) =>
      `${counted(count, 'page is', 'pages are')} poorly read. The OCR models often read worn type better.`,
    keeps: 'Your corrections and masks are kept, but you must approve the document for publication again.',
    needsModels: 'They need a download first.',
    stillPoor: (count: number) =>
      `${counted(count, 'page is', 'pages are')} still poorly read with the OCR models. A language model can transcribe such pages.`,
    reread: 'Read them again',
    useModel: 'Use a language model',
    reading: 'Reading poor pages again',
    stop: 'Stop',
    failed: 'Some pages were not read again.',
  },
  da: {
    poor: (count) =>
      `${counted(count, 'side', 'sider')} er dårligt læst. OCR-modellerne læser ofte slidt skrift bedre.`,
    keeps: 'Dine rettelser og maskeringer bevares, men et frigivet dokument skal frigives igen.',
    needsModels: 'De skal først hentes.',
    stillPoor: (count) =>
      `${counted(count, 'side', 'sider')} er stadig dårligt læst med OCR-modellerne. En sprogmodel kan transskribere sådanne sider.`,
    reread: 'Læs dem igen',
    useModel: 'Brug en sprogmodel',
    reading: 'Læser dårlige sider igen',
    stop: 'Stop',
    failed: 'Nogle sider blev ikke læst igen.',
  },
});
