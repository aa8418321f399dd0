export const oldNodeAdvice: string | null;
